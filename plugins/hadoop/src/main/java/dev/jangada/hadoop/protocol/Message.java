package dev.jangada.hadoop.protocol;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A kind, and a list of strings for each field. It is encoded as the kind's name, the number of values, and each value
 * after the name of its field. A string is its length in four bytes and its UTF-8 bytes. Not thread-safe.
 */
public final class Message {
    private static final int MAX_BYTES = 256 << 20;

    /** What a message asks for or reports. */
    public enum Kind {
        /** The description of a job, which is stored with its files. */
        JOB,
        /** From the driver to the gateway: describe the cluster. */
        CLUSTER,
        /** From the driver to the gateway: check a directory of a job's input. */
        CHECK_INPUT,
        /** From the driver to the gateway: submit a job. */
        SUBMIT,
        /** From the driver to the gateway: describe the latest job of a token. */
        FIND,
        /** From the driver to the gateway: describe a job. */
        STATUS,
        /** From the driver to the gateway: list the ids of the Hadoop jobs. */
        LIST,
        /** From the driver to the gateway: cancel a job. */
        KILL,
        /** From the driver to the gateway: change the priority of a job. */
        SET_PRIORITY,
        /** To a task JVM: fetch the job's files, and report its class path. */
        LOCALIZE,
        /** To a task JVM: set up the job's committer. */
        SETUP,
        /** To a task JVM: run a map task. */
        MAP,
        /** To a task JVM: run a reduce task. */
        REDUCE,
        /** To a task JVM: commit the job. */
        COMMIT,
        /** To a task JVM: abort the job. */
        ABORT,
        /** From a task JVM: the attempt is alive. */
        PROGRESS,
        /** From a task JVM: a request for the right to commit. To a task JVM: the grant. */
        COMMIT_RIGHT,
        /** The answer to a request that has succeeded. */
        DONE,
        /** The answer to a request that has failed. */
        FAILED
    }

    private final Kind kind;
    private final Map<Field, List<String>> fields = new EnumMap<>(Field.class);

    /** Creates a message without fields. */
    public Message(Kind kind) {
        this.kind = kind;
    }

    /** Returns the kind. */
    public Kind kind() {
        return kind;
    }

    /** Appends a value to a field, as text. */
    public Message add(Field field, Object value) {
        fields.computeIfAbsent(field, unused -> new ArrayList<>()).add(value.toString());
        return this;
    }

    /** Appends values to a field, as text. */
    public Message addAll(Field field, Iterable<?> values) {
        values.forEach(value -> add(field, value));
        return this;
    }

    /** Appends each name and its value to a field. */
    public Message addPairs(Field field, Map<String, ?> pairs) {
        pairs.forEach((name, value) -> add(field, name).add(field, value));
        return this;
    }

    /** Returns the values of a field. */
    public List<String> all(Field field) {
        return fields.getOrDefault(field, List.of());
    }

    /** Returns what {@link #addPairs} has added. */
    public Map<String, String> pairs(Field field) {
        Map<String, String> pairs = new TreeMap<>();
        List<String> values = all(field);
        for (int i = 0; i + 1 < values.size(); i += 2) {
            pairs.put(values.get(i), values.get(i + 1));
        }
        return pairs;
    }

    /** Returns the first value of a field, if it has one. */
    public Optional<String> find(Field field) {
        return all(field).stream().findFirst();
    }

    /** Returns the first value of a field that must have one. */
    public String text(Field field) {
        return find(field).orElseThrow(() -> new IllegalArgumentException("a message " + kind + " has no " + field));
    }

    /** Returns the first value of a field that must be an integer. */
    public int number(Field field) {
        return Integer.parseInt(text(field));
    }

    /** Returns whether a field has the value {@code true}. */
    public boolean is(Field field) {
        return find(field).map(Boolean::parseBoolean).orElse(false);
    }

    /** Writes the message and flushes the stream. Messages that several threads write to one stream do not mix. */
    public void writeTo(DataOutputStream out) throws IOException {
        synchronized (out) {
            write(out, kind.name());
            out.writeInt(fields.values().stream().mapToInt(List::size).sum());
            for (Map.Entry<Field, List<String>> field : fields.entrySet()) {
                for (String value : field.getValue()) {
                    write(out, field.getKey().name());
                    write(out, value);
                }
            }
            out.flush();
        }
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /**
     * Reads a message.
     *
     * @throws java.io.EOFException if the stream has ended
     */
    public static Message readFrom(DataInputStream in) throws IOException {
        try {
            Message message = new Message(Kind.valueOf(read(in, MAX_BYTES)));
            int left = MAX_BYTES;
            for (int count = in.readInt(); count > 0; count--) {
                String field = read(in, left);
                String value = read(in, left);
                left -= field.length() + value.length();
                message.add(Field.valueOf(field), value);
            }
            return message;
        } catch (IllegalArgumentException e) {
            throw new IOException("a message is malformed, or from another version of Jangada: " + e.getMessage(), e);
        }
    }

    private static String read(DataInputStream in, int maxBytes) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > maxBytes) {
            throw new IllegalArgumentException("it has more than " + (MAX_BYTES >> 20) + " MiB");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
