package dev.jangada.engine.sink;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.common.OutputNames;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.engine.task.OutputException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.support.TableTypes;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the records of each named output, and appends them to the part's files in large blocks. Records arrive for
 * the outputs in any order, and each append opens a file. In a user-defined format, the planner makes the records of an
 * output arrive together, so only one writer is open. Owned by one thread.
 */
final class NamedOutputs implements Closeable {

    /** An output is flushed when its buffer holds this many bytes. */
    private static final int MAX_BUFFER_BYTES = 256 << 10;
    /** When all buffers together exceed this many bytes, the largest ones are flushed. */
    private static final int MAX_TOTAL_BYTES = 16 << 20;

    private static final int INITIAL_BUFFER_BYTES = 64;

    private final PartFiles files;
    private final StepSink.Parts sink;
    private final Map<String, RecordedTypes> tables;
    private final Map<String, OutputBuffer> outputs = new HashMap<>();
    private final Set<String> directories = new HashSet<>();
    private final Set<String> replacedTables = new HashSet<>();
    private final Map<String, byte[]> samples = new HashMap<>();
    /** The output of the current record. */
    private OutputBuffer current = new OutputBuffer("");

    private long allocated;

    /** Writes the current output if the format is user-defined. */
    private @Nullable FormatWriter formatWriter;

    /** The sinks of the job. Their constant names were validated when it was defined. */
    private List<SinkNode> declared = List.of();

    private boolean isFirstTask;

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
    }

    /** Creates the outputs of a task. Their writers add their types to {@code tables}. */
    NamedOutputs(PartFiles files, StepSink.Parts sink, Map<String, RecordedTypes> tables) {
        this.tables = tables;
        this.files = files;
        this.sink = sink;
    }

    /**
     * Sets the sinks of the job. The first task writes a valid, empty file to each of them that it has no records for.
     */
    void declare(List<SinkNode> sinks, boolean isFirst) {
        declared = sinks;
        sinks.forEach(each -> each.replaced().ifPresent(table -> replacedTables.add(table.name())));
        isFirstTask = isFirst;
    }

    private PartStream.Target target(String name, OutputSpec spec) {
        return (bytes, offset, length) -> files.append(
                OutputNames.directory(name),
                OutputNames.typeSuffix(name) + spec.extension(),
                0,
                offset == 0 ? bytes : Arrays.copyOfRange(bytes, offset, offset + length),
                length);
    }

    /** Selects the output of the next record, and returns the buffer into which to render the record. */
    ByteSink select(String name) throws IOException, TaskException {
        OutputBuffer output = outputs.get(name);
        if (output == null) {
            check(name);
            output = new OutputBuffer(name);
            outputs.put(name, output);
            if (sink.output().isUserDefined()) {
                finishFormat();
                formatWriter = new FormatWriter(
                        sink.output(), sink.types().orElseThrow().valueType(), target(name, sink.output()));
            }
        } else if (output != current && sink.output().isUserDefined()) {
            throw new IllegalStateException("the records of the output " + name + " are not consecutive");
        }
        current = output;
        return output.buffer;
    }

    /** Writes a record to the selected output in a user-defined format. */
    void writeObject(Object record) throws IOException, TaskException {
        current.records += Objects.requireNonNull(formatWriter).write(record);
    }

    private void finishFormat() throws IOException, TaskException {
        if (formatWriter != null) {
            formatWriter.finish(OutputNames.directory(current.name), tables);
            String table = TableTypes.tableOf(OutputNames.directory(current.name));
            if (replacedTables.contains(table) && !samples.containsKey(table)) {
                samples.put(table, formatWriter.sample());
            }
            formatWriter = null;
            count(current.name, sink.output(), current.records);
            current.records = 0;
        }
    }

    private void count(String name, OutputSpec spec, long records) throws IOException {
        files.append(
                OutputNames.directory(name), OutputNames.typeSuffix(name) + spec.extension(), records, new byte[0], 0);
    }

    private void check(String name) throws OutputException {
        if (!directories.add(OutputNames.directory(name))) {
            throw new OutputException("the values of the directory " + PrintableText.quoted(OutputNames.directory(name))
                    + " have different types: convert them to one");
        }
        Optional<String> error = sink.output().isUserDefined()
                ? OutputNames.pathErrorMessage(OutputNames.directory(name))
                : OutputNames.errorMessage(name);
        if (error.isPresent() && declared.stream().noneMatch(each -> each.name().equals(Optional.of(name)))) {
            throw new OutputException(error.get());
        }
        // The planner chooses the number of tasks, so one task may need as many files as the whole job.
        if (outputs.size() == PartFiles.MOST) {
            throw new OutputException("the job names more than " + PartFiles.MOST + " outputs or directories, such as "
                    + PrintableText.quoted(name) + ": use fewer names, or partition by a column with fewer values");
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
        largest.sort(Comparator.comparingInt((OutputBuffer output) -> output.allocated)
                .reversed());
        for (OutputBuffer output : largest) {
            if (allocated <= MAX_TOTAL_BYTES / 2) {
                return;
            }
            write(output);
        }
    }

    private void write(OutputBuffer output) throws IOException {
        OutputSpec spec = sink.output();
        if (output.records > 0 && spec.codec().isEmpty()) {
            files.append(output.name, spec.extension(), output.records, output.buffer.bytes(), output.buffer.length());
        } else if (output.records > 0) {
            // Each block is a complete compressed stream, because thousands of open compressors would take too much
            // memory.
            try (PartStream block = new PartStream(spec.codec(), target(output.name, spec))) {
                block.write(output.buffer.bytes(), 0, output.buffer.length());
                block.finish();
            }
            count(output.name, spec, output.records);
        }
        allocated -= output.allocated;
        output.buffer = new ByteSink(INITIAL_BUFFER_BYTES);
        output.records = 0;
        output.allocated = 0;
    }

    PartSummary commit() throws IOException, TaskException {
        finishFormat();
        for (OutputBuffer output : outputs.values()) {
            write(output);
        }
        for (SinkNode each : declared) {
            // The publisher omits this file of a partitioned table if any task has written a row.
            boolean isTable = PartNames.isTable(each.output().extension());
            String name = each.name()
                    .or(() -> each.table().filter(directory -> isTable))
                    .orElse(null);
            if (isFirstTask
                    && name != null
                    && !outputs.containsKey(name)
                    && each.replaced().isEmpty()) {
                OutputSpec whole = each.output().with(each.output().format().withoutDirectories());
                try (FormatWriter empty =
                        new FormatWriter(whole, each.types().orElseThrow().valueType(), target(name, each.output()))) {
                    empty.finish(name, tables);
                }
                count(name, each.output(), 0);
            }
        }
        return files.commit();
    }

    /** Returns a file without rows for each table of which this task has written a partition to replace. */
    Map<String, byte[]> samples() {
        return samples;
    }

    @Override
    public void close() throws IOException {
        try (files) {
            if (formatWriter != null) {
                formatWriter.close();
            }
        }
    }
}
