package dev.jangada.engine.sink;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.data.HashPartition;
import dev.jangada.data.Schemas;
import dev.jangada.data.TableWriter;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.OutputException;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.OutputFormat;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders records into an output part, or nowhere when the job discards its output. Owned by one thread. */
public final class PartOutput implements Closeable {

    private static final int BUFFER = 256 << 10;
    /** The buffer of a small part stays small. */
    private static final int FIRST_BUFFER = 1 << 10;

    private final OutputFormat format;
    private final @Nullable PartWriter writer;
    /** What the job writes to instead, if it names its outputs. */
    private final @Nullable NamedOutputs outputs;

    /** Or this, if it saves a named data set. */
    private @Nullable TableWriter table;

    private ByteSink buffer = new ByteSink(FIRST_BUFFER);
    private long records;

    private PartOutput(OutputFormat format, @Nullable PartWriter writer, @Nullable NamedOutputs outputs) {
        this.format = format;
        this.writer = writer;
        this.outputs = outputs;
    }

    /** Starts a part, unless the format says that there is none. */
    public static PartOutput start(OutputFormat format, OutputArea area, String partName, int attempt)
            throws IOException {
        return switch (format) {
            case DISCARD -> new PartOutput(format, null, null);
            case TEXT_BY_NAME -> new PartOutput(format, null, new NamedOutputs(area.createFiles(partName, attempt)));
            case TEXT, KEYS, VALUES, RAW -> new PartOutput(format, area.createPart(partName, attempt), null);
            case TABLE -> throw new IllegalStateException("only reduces write tables");
        };
    }

    /** Starts the part of a reduce. */
    public static PartOutput start(StepSink.Parts parts, OutputArea area, ReduceTask task) throws IOException {
        if (parts.format() != OutputFormat.TABLE) {
            return start(parts.format(), area, PartName.ofReduce(task.partition()), task.attempt());
        }
        PartOutput output = new PartOutput(parts.format(), null, null);
        output.table = new TableWriter(
                area,
                task.attempt(),
                new HashPartition(task.partition(), task.partitions()),
                Schemas.of(parts.types().orElseThrow()));
        return output;
    }

    /** Begins the outputs that the job itself names, in the first of its tasks: they are there even without records. */
    public PartOutput begin(JobGraph job, int task) throws IOException {
        if (outputs != null && task == 0) {
            outputs.begin(job.outputNames());
        }
        return this;
    }

    /** Names the output of the record that is written next. */
    void to(String name) throws OutputException {
        if (outputs != null) {
            buffer = outputs.buffer(name);
        }
    }

    /** How records of a map-only job are written. */
    TextColumn column(Type<Object> type) {
        return format == OutputFormat.RAW ? TextColumn.raw(type) : TextColumn.last(type);
    }

    /** How pairs are written. */
    public Columns columns(Type<Object> key, Type<Object> value) {
        return new Columns(
                format == OutputFormat.TEXT || format == OutputFormat.TEXT_BY_NAME
                        ? TextColumn.first(key)
                        : TextColumn.last(key),
                format == OutputFormat.RAW ? TextColumn.raw(value) : TextColumn.last(value));
    }

    /** Writes a record of a map-only job. */
    void writeRecord(TextColumn column, byte[] encoded, int offset, int length) throws IOException, OutputException {
        if (format == OutputFormat.DISCARD) {
            return;
        }
        column.render(encoded, offset, length, buffer);
        if (format != OutputFormat.RAW) {
            buffer.write((byte) '\n');
        }
        written();
    }

    /** Writes a pair of a reduce. The ranges of key and value may lie in different arrays. */
    public void writePair(Columns columns, byte[] key, int keyOffset, int keyLength, Range value)
            throws IOException, OutputException {
        if (format == OutputFormat.DISCARD) {
            return;
        }
        switch (format) {
            case TEXT, TEXT_BY_NAME -> {
                columns.key().render(key, keyOffset, keyLength, buffer);
                buffer.write((byte) '\t');
                columns.value().render(value.bytes, value.offset, value.length, buffer);
                buffer.write((byte) '\n');
            }
            case KEYS -> {
                columns.key().render(key, keyOffset, keyLength, buffer);
                buffer.write((byte) '\n');
            }
            case VALUES -> {
                columns.value().render(value.bytes, value.offset, value.length, buffer);
                buffer.write((byte) '\n');
            }
            case RAW -> columns.value().render(value.bytes, value.offset, value.length, buffer);
            case TABLE ->
                Objects.requireNonNull(table)
                        .add(Utf8.wrap(key, keyOffset, keyLength), Utf8.wrap(value.bytes, value.offset, value.length));
            case DISCARD -> throw new IllegalStateException("nothing is written");
        }
        written();
    }

    private void written() throws IOException {
        if (outputs != null) {
            outputs.written();
            return;
        }
        records++;
        if (buffer.length() >= BUFFER) {
            drain();
        }
    }

    private void drain() throws IOException {
        if (writer != null && buffer.length() > 0) {
            writer.write(buffer.bytes(), 0, buffer.length());
            buffer.clear();
        }
    }

    /** Makes the part durable. */
    public Optional<PartSummary> commit(CounterTally tally) throws IOException {
        PartSummary summary;
        if (outputs != null) {
            summary = outputs.commit();
        } else if (table != null) {
            summary = table.commit();
        } else if (writer != null) {
            drain();
            summary = writer.commit(records);
        } else {
            return Optional.empty();
        }
        tally.add(Counter.OUTPUT_RECORDS, summary.records());
        tally.add(Counter.OUTPUT_BYTES, summary.bytes());
        return Optional.of(summary);
    }

    @Override
    public void close() throws IOException {
        if (writer != null) {
            writer.close();
        }
        if (outputs != null) {
            outputs.close();
        }
        if (table != null) {
            table.close();
        }
    }

    /**
     * The columns of a pair.
     *
     * @param key how keys are rendered
     * @param value how values are rendered
     */
    public record Columns(TextColumn key, TextColumn value) {}

    /** A range of an array, reused from pair to pair. */
    public static final class Range {
        private byte[] bytes = new byte[0];
        private int offset;
        private int length;

        public Range point(byte[] newBytes, int newOffset, int newLength) {
            bytes = newBytes;
            offset = newOffset;
            length = newLength;
            return this;
        }
    }
}
