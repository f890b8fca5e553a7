package dev.jangada.engine.sink;

import dev.jangada.api.internal.OutputNames;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.task.OutputException;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gathers the records of each output that the job names, and writes them to a part's files when they are many: names come in any
 * order, and each write opens a file. Owned by one thread.
 */
final class NamedOutputs implements Closeable {

    /** How many names a task may have; each is a file that must be created, synced and moved. */
    static final int MOST = 10_000;

    /** What one output gathers before it is written. */
    private static final int MAX_OF_ONE = 256 << 10;
    /** What all gather before those are written that hold most. */
    private static final int MAX_OF_ALL = 16 << 20;

    private static final int FIRST_BUFFER = 64;

    private final PartFiles files;
    private final Map<String, Gathered> outputs = new HashMap<>();
    /** That of the record at hand. */
    private Gathered current = new Gathered("");

    private long held;

    /** The records of one output that are not written yet. */
    private static final class Gathered {
        private final String name;
        private ByteSink buffer = new ByteSink(FIRST_BUFFER);
        private long records;
        /** The memory that was counted for the buffer. */
        private int held;

        Gathered(String name) {
            this.name = name;
        }

        int held() {
            return held;
        }
    }

    NamedOutputs(PartFiles files) {
        this.files = files;
    }

    /** Begins outputs that are there even without records. */
    void create(List<String> names) throws IOException {
        for (String name : names) {
            files.append(name, 0, new byte[0], 0);
        }
    }

    /** Where the next record of an output is to be rendered. */
    ByteSink select(String name) throws OutputException {
        Gathered output = outputs.get(name);
        if (output == null) {
            check(name);
            output = new Gathered(name);
            outputs.put(name, output);
        }
        current = output;
        return output.buffer;
    }

    private void check(String name) throws OutputException {
        Optional<String> refusal = OutputNames.errorMessage(name);
        if (refusal.isPresent()) {
            throw new OutputException(refusal.get());
        }
        if (outputs.size() == MOST) {
            throw new OutputException("the job names more than " + MOST + " outputs in one task, such as "
                    + PrintableText.quoted(name) + ": let the function that gives the names give fewer, or group by"
                    + " what gives them, and ask for more reducers, so that each task has some of them");
        }
    }

    /** Called when a record was rendered into the buffer that was given last. */
    void recordRendered() throws IOException {
        Gathered output = current;
        output.records++;
        int now = output.buffer.bytes().length;
        held += now - output.held;
        output.held = now;
        if (output.buffer.length() >= MAX_OF_ONE) {
            write(output);
        } else if (held > MAX_OF_ALL) {
            writeLargest();
        }
    }

    private void writeLargest() throws IOException {
        List<Gathered> largest = new ArrayList<>(outputs.values());
        largest.sort(Comparator.comparingInt(Gathered::held).reversed());
        for (Gathered output : largest) {
            if (held <= MAX_OF_ALL / 2) {
                return;
            }
            write(output);
        }
    }

    private void write(Gathered output) throws IOException {
        if (output.records > 0) {
            files.append(output.name, output.records, output.buffer.bytes(), output.buffer.length());
        }
        held -= output.held;
        output.buffer = new ByteSink(FIRST_BUFFER);
        output.records = 0;
        output.held = 0;
    }

    PartSummary commit() throws IOException {
        for (Gathered output : outputs.values()) {
            write(output);
        }
        return files.commit();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
