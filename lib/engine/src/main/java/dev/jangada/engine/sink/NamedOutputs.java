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
 * Buffers the records of each named output, and appends them to the part's files in large blocks. Records arrive for
 * the outputs in any order, and each append opens a file. Owned by one thread.
 */
final class NamedOutputs implements Closeable {

    /** The maximum number of outputs in one task. Each is a file that must be created, synced and moved. */
    static final int MAX_OUTPUTS = 10_000;

    /** An output is flushed when its buffer holds this many bytes. */
    private static final int MAX_BUFFER_BYTES = 256 << 10;
    /** When all buffers together exceed this many bytes, the largest ones are flushed. */
    private static final int MAX_TOTAL_BYTES = 16 << 20;

    private static final int INITIAL_BUFFER_BYTES = 64;

    private final PartFiles files;
    private final Map<String, OutputBuffer> outputs = new HashMap<>();
    /** The output of the current record. */
    private OutputBuffer current = new OutputBuffer("");

    private long allocated;

    /** The records of one output that are not yet flushed. */
    private static final class OutputBuffer {
        private final String name;
        private ByteSink buffer = new ByteSink(INITIAL_BUFFER_BYTES);
        private long records;
        /** The capacity of the buffer when it was last added to the total. */
        private int allocated;

        OutputBuffer(String name) {
            this.name = name;
        }

        int allocated() {
            return allocated;
        }
    }

    NamedOutputs(PartFiles files) {
        this.files = files;
    }

    /** Creates outputs that must exist even if they receive no records. */
    void create(List<String> names) throws IOException {
        for (String name : names) {
            files.append(name, 0, new byte[0], 0);
        }
    }

    /** Selects the output of the next record, and returns the buffer into which to render the record. */
    ByteSink select(String name) throws OutputException {
        OutputBuffer output = outputs.get(name);
        if (output == null) {
            check(name);
            output = new OutputBuffer(name);
            outputs.put(name, output);
        }
        current = output;
        return output.buffer;
    }

    private void check(String name) throws OutputException {
        Optional<String> error = OutputNames.errorMessage(name);
        if (error.isPresent()) {
            throw new OutputException(error.get());
        }
        if (outputs.size() == MAX_OUTPUTS) {
            throw new OutputException("the job names more than " + MAX_OUTPUTS + " outputs in one task, such as "
                    + PrintableText.quoted(name) + ": use fewer names, or group the records by name and use more"
                    + " reducers, so that each task writes only some of the outputs");
        }
    }

    /** Counts the record that was rendered into the selected buffer, and flushes buffers that are too large. */
    void recordRendered() throws IOException {
        OutputBuffer output = current;
        output.records++;
        int now = output.buffer.bytes().length;
        allocated += now - output.allocated;
        output.allocated = now;
        if (output.buffer.length() >= MAX_BUFFER_BYTES) {
            write(output);
        } else if (allocated > MAX_TOTAL_BYTES) {
            writeLargest();
        }
    }

    private void writeLargest() throws IOException {
        List<OutputBuffer> largest = new ArrayList<>(outputs.values());
        largest.sort(Comparator.comparingInt(OutputBuffer::allocated).reversed());
        for (OutputBuffer output : largest) {
            if (allocated <= MAX_TOTAL_BYTES / 2) {
                return;
            }
            write(output);
        }
    }

    private void write(OutputBuffer output) throws IOException {
        if (output.records > 0) {
            files.append(output.name, output.records, output.buffer.bytes(), output.buffer.length());
        }
        allocated -= output.allocated;
        output.buffer = new ByteSink(INITIAL_BUFFER_BYTES);
        output.records = 0;
        output.allocated = 0;
    }

    PartSummary commit() throws IOException {
        for (OutputBuffer output : outputs.values()) {
            write(output);
        }
        return files.commit();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
