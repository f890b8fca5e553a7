package dev.jangada.engine.sink;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.data.HashPartition;
import dev.jangada.data.Schemas;
import dev.jangada.data.TableWriter;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.OutputException;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.RecordRenderer;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.support.TableTypes;
import dev.jangada.storage.table.TableSamples;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes one task's part of the job's output to its {@link Destination}. The built-in formats and data sets take
 * encoded records; a user-defined format takes objects. Closing without a commit discards the part. Owned by one
 * thread.
 */
public final class PartOutput implements Closeable {

    /** Rendered records are passed to the storage once they have this size. */
    private static final int FLUSH_BYTES = 256 << 10;

    private static final int INITIAL_BUFFER_BYTES = 1 << 10;

    private final OutputSpec spec;
    private final OutputArea area;

    /** The types of the CSV and JSON tables in this part, by their names. */
    private final Map<String, RecordedTypes> tables = new HashMap<>();

    /** At most one of these three is set, according to the destination. */
    private @Nullable PartWriter part;

    private @Nullable NamedOutputs namedOutputs;
    private @Nullable TableWriter table;

    /** Writes to {@link #part} if the format is user-defined. */
    private @Nullable FormatWriter formatWriter;

    /** Writes to {@link #part} if the format is built in. */
    private @Nullable PartStream text;

    private ByteSink buffer = new ByteSink(INITIAL_BUFFER_BYTES);
    private long records;

    private PartOutput(OutputSpec spec, OutputArea area) {
        this.area = area;
        this.spec = spec;
    }

    /** Starts the part of a map task. */
    public static PartOutput forMap(StepSink.Parts sink, OutputArea area, int index, int attempt) throws IOException {
        return start(sink, area, PartName.ofMap(index), attempt);
    }

    /** Starts the part of a reduce task. */
    public static PartOutput forReduce(StepSink.Parts sink, OutputArea area, ReduceTask task) throws IOException {
        if (sink.output().destination() != Destination.DATA_SET) {
            return start(sink, area, PartName.ofReduce(task.partition()), task.attempt());
        }
        PartOutput output = new PartOutput(sink.output(), area);
        output.table = new TableWriter(
                area,
                task.attempt(),
                new HashPartition(task.partition(), task.partitions()),
                Schemas.of(sink.types().orElseThrow()));
        return output;
    }

    private static PartOutput start(StepSink.Parts sink, OutputArea area, String name, int attempt) throws IOException {
        OutputSpec spec = sink.output();
        PartOutput output = new PartOutput(spec, area);
        switch (spec.destination()) {
            case DIRECTORY -> {
                output.part = area.createPart(name + spec.extension(), attempt);
                if (spec.isUserDefined()) {
                    output.formatWriter =
                            new FormatWriter(spec, sink.types().orElseThrow().valueType(), output.part::write);
                } else {
                    output.text = new PartStream(spec.codec(), output.part::write);
                }
            }
            case NAMED_OUTPUTS ->
                output.namedOutputs = new NamedOutputs(area.createFiles(name, attempt), sink, output.tables);
            case DATA_SET -> throw new IllegalStateException("only reduce tasks write data sets");
            case NONE -> {}
        }
        return output;
    }

    /**
     * In the first task, creates the outputs that the job declares by name, so that they exist even if they are empty.
     */
    public void createNamedOutputs(JobGraph job, int task) {
        if (namedOutputs != null) {
            namedOutputs.declare(job.sinks(), task == 0);
        }
    }

    /** Selects the named output for the next record. */
    void select(String name) throws IOException, TaskException {
        if (namedOutputs != null) {
            buffer = namedOutputs.select(name);
        }
    }

    /** Returns the renderer for {@link #writeRecord}. The format must be a built-in one. */
    RecordRenderer recordRenderer(Type<Object> type) {
        return ((TextWriteFormat) spec.format()).forRecords(type);
    }

    /** Returns the renderer for {@link #writePair}. The format must be a built-in one. */
    public RecordRenderer pairRenderer(Type<Object> keyType, Type<Object> valueType) {
        return ((TextWriteFormat) spec.format()).forPairs(keyType, valueType);
    }

    /** Writes a record in a user-defined format. */
    void writeObject(Object record) throws IOException, TaskException {
        if (namedOutputs != null) {
            namedOutputs.writeObject(record);
        } else {
            records += Objects.requireNonNull(formatWriter).write(record);
        }
    }

    /** Writes an encoded record. */
    void writeRecord(RecordRenderer renderer, byte[] encoded, int offset, int length)
            throws IOException, OutputException {
        try {
            renderer.renderRecord(encoded, offset, length, buffer);
        } catch (FormatException e) {
            throw new OutputException(String.valueOf(e.getMessage()));
        }
        recordRendered();
    }

    /** Writes an encoded pair. The key and the value may be in different arrays. */
    public void writePair(RecordRenderer renderer, byte[] key, int keyOffset, int keyLength, Range value)
            throws IOException, OutputException {
        if (table != null) {
            table.add(Utf8.wrap(key, keyOffset, keyLength), Utf8.wrap(value.bytes, value.offset, value.length));
        } else if (spec.destination() != Destination.NONE) {
            try {
                renderer.renderPair(key, keyOffset, keyLength, value.bytes, value.offset, value.length, buffer);
            } catch (FormatException e) {
                throw new OutputException(String.valueOf(e.getMessage()));
            }
            recordRendered();
        }
    }

    private void recordRendered() throws IOException {
        if (namedOutputs != null) {
            namedOutputs.recordRendered();
            return;
        }
        records++;
        if (buffer.length() >= FLUSH_BYTES) {
            flush();
        }
    }

    private void flush() throws IOException {
        if (text != null && buffer.length() > 0) {
            text.write(buffer.bytes(), 0, buffer.length());
        }
        buffer.clear();
    }

    /** Makes the part durable and counts it. Returns nothing if the job discards its output. */
    public Optional<PartSummary> commit(CounterTally tally) throws IOException, TaskException {
        PartSummary summary;
        if (namedOutputs != null) {
            summary = namedOutputs.commit();
            TableSamples.store(area, summary, namedOutputs.samples());
        } else if (table != null) {
            summary = table.commit();
        } else if (part != null) {
            if (formatWriter != null) {
                formatWriter.finish("", tables);
            }
            flush();
            if (text != null) {
                text.finish();
            }
            summary = part.commit(records);
        } else {
            return Optional.empty();
        }
        TableTypes.store(area, summary, tables);
        tally.add(Counter.OUTPUT_RECORDS, summary.records());
        tally.add(Counter.OUTPUT_BYTES, summary.bytes());
        return Optional.of(summary);
    }

    @Override
    public void close() throws IOException {
        try (PartWriter openPart = part;
                NamedOutputs openOutputs = namedOutputs;
                TableWriter openTable = table;
                PartStream openText = text) {
            if (formatWriter != null) {
                formatWriter.close();
            }
        }
    }

    /** A mutable range of an array, reused for every pair to avoid allocation. */
    public static final class Range {
        private byte[] bytes = new byte[0];
        private int offset;
        private int length;

        /** Sets the range and returns this object. */
        public Range point(byte[] newBytes, int newOffset, int newLength) {
            bytes = newBytes;
            offset = newOffset;
            length = newLength;
            return this;
        }
    }
}
