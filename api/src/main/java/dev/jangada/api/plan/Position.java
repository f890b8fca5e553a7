package dev.jangada.api.plan;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says how far a job is in its graph. It travels from each step to the next one, through masters that don't look into it.
 *
 * @param partitions how many reduces each step has; 0 before that is decided
 * @param inputs in which state the inputs were when the job began; 0 before that
 * @param versions of the named data sets that the job reads, by their names
 * @param shape of the {@link JobGraph} by which the job began; 0 before that
 * @param next the entry of the {@link Schedule} that is computed next
 * @param round how many rounds of the present loop are done
 * @param made the ids of the steps that have left what is still needed, by the numbers of the nodes
 * @param written the ids of the steps that rounds have left for each output, by its number
 * @param counts what was counted in the present round, for the conditions that end a loop
 */
public record Position(
        int partitions,
        long inputs,
        SortedMap<String, Long> versions,
        int shape,
        int next,
        int round,
        SortedMap<Integer, String> made,
        SortedMap<Integer, List<String>> written,
        SortedMap<String, Long> counts) {
    /** The beginning of each job. */
    public static final Position START = new Position(
            0,
            0,
            Collections.emptySortedMap(),
            0,
            0,
            0,
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            Collections.emptySortedMap());

    private static final byte VERSION = 1;

    /** Copies the maps. */
    public Position {
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
        made = Collections.unmodifiableSortedMap(new TreeMap<>(made));
        written = Collections.unmodifiableSortedMap(new TreeMap<>(written));
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
    }

    /**
     * The same when that is decided on which all steps depend.
     *
     * @param reduces how many each step has
     * @param state in which the inputs are
     * @param graph the shape of the graph
     */
    public Position begun(int reduces, long state, int graph) {
        return new Position(reduces, state, versions, graph, next, round, made, written, counts);
    }

    /** The same for a job that reads these versions of named data sets. */
    public Position reading(SortedMap<String, Long> pinned) {
        return new Position(partitions, inputs, pinned, shape, next, round, made, written, counts);
    }

    /** The same with other counts of the present round. */
    Position withCounts(SortedMap<String, Long> now) {
        return new Position(partitions, inputs, versions, shape, next, round, made, written, now);
    }

    /** Another entry, with nothing counted yet. */
    Position moved(
            int entry, int rounds, SortedMap<Integer, String> results, SortedMap<Integer, List<String>> outputs) {
        return new Position(
                partitions, inputs, versions, shape, entry, rounds, results, outputs, Collections.emptySortedMap());
    }

    /** As bytes. */
    public byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeInt(partitions);
            out.writeLong(inputs);
            out.writeInt(shape);
            out.writeInt(next);
            out.writeInt(round);
            out.writeInt(made.size());
            for (var each : made.entrySet()) {
                out.writeInt(each.getKey());
                out.writeUTF(each.getValue());
            }
            out.writeInt(written.size());
            for (var each : written.entrySet()) {
                out.writeInt(each.getKey());
                out.writeInt(each.getValue().size());
                for (String step : each.getValue()) {
                    out.writeUTF(step);
                }
            }
            write(counts, out);
            if (!versions.isEmpty()) {
                write(versions, out); // Other jobs stay readable for workers that know no data sets.
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * The position that bytes hold; no bytes are the beginning.
     *
     * @throws IllegalArgumentException when they hold none of a known version
     */
    public static Position decode(byte[] bytes) {
        if (bytes.length == 0) {
            return START;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            byte version = in.readByte();
            if (version != VERSION) {
                throw new IllegalArgumentException("a position of unknown version " + version);
            }
            int partitions = in.readInt();
            long inputs = in.readLong();
            int shape = in.readInt();
            int next = in.readInt();
            int round = in.readInt();
            SortedMap<Integer, String> made = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                made.put(in.readInt(), in.readUTF());
            }
            SortedMap<Integer, List<String>> written = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                List<String> steps = new ArrayList<>();
                written.put(in.readInt(), steps);
                for (int more = in.readInt(); more > 0; more--) {
                    steps.add(in.readUTF());
                }
            }
            SortedMap<String, Long> counts = read(in);
            SortedMap<String, Long> versions = in.available() > 0 ? read(in) : new TreeMap<>();
            if (in.read() >= 0) {
                throw new IllegalArgumentException("a position has bytes behind its end");
            }
            return new Position(partitions, inputs, versions, shape, next, round, made, written, counts);
        } catch (IOException e) {
            throw new IllegalArgumentException("a position ends too early", e);
        }
    }

    private static void write(SortedMap<String, Long> numbers, DataOutputStream out) throws IOException {
        out.writeInt(numbers.size());
        for (var each : numbers.entrySet()) {
            out.writeUTF(each.getKey());
            out.writeLong(each.getValue());
        }
    }

    private static SortedMap<String, Long> read(DataInputStream in) throws IOException {
        SortedMap<String, Long> numbers = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            numbers.put(in.readUTF(), in.readLong());
        }
        return numbers;
    }
}
