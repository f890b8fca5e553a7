package dev.jangada.engine;

import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TextSearch;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.engine.column.ColumnPipeline;
import dev.jangada.engine.column.CurrentRow;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.input.NumberReader;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.source.RecordSource;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.LocatedTaskContext;
import dev.jangada.engine.user.Pipeline;
import dev.jangada.engine.user.UnlocatedTaskContext;
import dev.jangada.formats.TextFormat;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.join.InputTracker;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.StagedStep;
import dev.jangada.planner.transform.TaskOperators;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the input of a map task through its operators, and attributes a failure to its record. Owned by one thread. */
final class MapInput {
    private static final int CHECK_EVERY = 1 << 8;
    private static final String FAILED = "the map function failed at";

    private final PhysicalStep plan;
    private final MapBranch branch;
    private final MapTask task;
    private final TaskEnvironment environment;
    private final CounterTally tally;
    private final FailureLatch latch;
    private final Optional<RecordReader> given;
    private final long firstRecord;
    private final InputTracker tracker = new InputTracker();

    private interface RecordSupplier {
        Object get() throws IOException, TaskException;
    }

    /** Created for the first batch. */
    private @Nullable ColumnPipeline columns;

    /**
     * Prepares the input of a task, or of one of its units.
     *
     * @param given the reader of a unit of an earlier result
     * @param firstRecord the position of the first record, which differs between the units of a task
     */
    MapInput(
            PhysicalStep plan,
            MapTask task,
            TaskEnvironment environment,
            CounterTally tally,
            FailureLatch latch,
            Optional<RecordReader> given,
            long firstRecord) {
        this.plan = plan;
        this.branch = plan.branches().get(task.split().source());
        this.task = task;
        this.environment = environment;
        this.tally = tally;
        this.latch = latch;
        this.given = given;
        this.firstRecord = firstRecord;
    }

    RecordReader open() throws IOException, TaskException {
        Optional<TextSearch> search = branch.search();
        if (given.isPresent()) {
            return given.get();
        } else if (plan.staged().isPresent()) {
            return new NumberReader(task.index()); // The stage reads its input itself.
        } else if (search.isPresent()
                && task.split().data().isEmpty()
                && !environment.skipMode().isOn()) {
            return FormatReader.ofTask(TextFormat.containing(search.get()), task.split(), environment, latch);
        }
        return RecordSource.of(branch.source()).open(task.split(), environment, latch);
    }

    /** Passes all input records through the task's operators into a sink. */
    void process(RecordReader reader, Operator<Object, Object> sink) throws IOException, TaskException {
        try (Pipeline pipeline = new Pipeline(branch.transforms(), latch, new TaskOperators(plan.graph()::checked))) {
            if (plan.staged().isPresent()) {
                runStage(plan.staged().get(), pipeline, pipeline.open(sink, new UnlocatedTaskContext(tally, latch)));
            } else {
                pipeline.open(sink, new LocatedTaskContext(reader, tally, latch));
                readAll(reader, pipeline, sink);
            }
            pipeline.finish();
        }
    }

    private void runStage(StagedStep step, Pipeline pipeline, Operator<Object, Object> first)
            throws IOException, TaskException {
        String source = "a record of " + plan.label().name();
        new StageRunner(step, task, environment, tally).emitTo(record -> {
            try {
                first.accept(record);
            } catch (Throwable e) {
                latch.check();
                pipeline.checkOperators(source);
                throw UserCodeException.of(FAILED + " " + source, e);
            }
        });
    }

    private void readAll(RecordReader reader, Pipeline pipeline, Operator<Object, Object> sink)
            throws IOException, TaskException {
        Operator<Object, Object> first = pipeline.operatorAfter(0);
        long records = firstRecord;
        long skipped = 0;
        SkipMode skipMode = pipeline.restrict(environment.skipMode());
        boolean maySkip = skipMode.isOn();
        if (!maySkip) { // To find a record that crashes the JVM, the listener must know the current one.
            pipeline.enableBatches(tracker);
        }
        boolean mayStop = plan.window().isPresent();
        while (!(mayStop && pipeline.isSatisfied()) && reader.next()) {
            if (maySkip && skipMode.skipsRecord(records, reader)) {
                skipped++;
                records++;
                continue;
            }
            tracker.moveTo(records);
            try {
                first.accept(reader.record());
            } catch (Throwable e) {
                throw failure(e, records, reader::record, reader, pipeline);
            }
            if (latch.isSet()) {
                latch.check(); // User code caught the engine's exception.
            }
            environment.cancellation().check(); // After every record, because a user function may be slow.
            if ((++records & (CHECK_EVERY - 1)) == 0) {
                reportProgress(reader);
            }
            RecordBatch batch = maySkip || mayStop ? null : reader.nextBatch();
            records += batch == null ? 0 : readBatches(batch, records, reader, pipeline, sink);
        }
        try {
            pipeline.drain();
        } catch (Throwable e) {
            throw failure(e, records, () -> "", reader, pipeline);
        }
        tally.add(Counter.RECORDS_SKIPPED, skipped);
        boolean isGenerated = branch.source() instanceof SourceKind.Generated;
        tally.add(Counter.MAP_INPUT_RECORDS, isGenerated ? 0 : records - firstRecord + reader.filteredRecords());
        tally.add(Counter.MAP_INPUT_BYTES, reader.bytesRead());
        tally.add(Counter.DATA_FETCHED_BYTES, reader.fetchedBytes());
        tally.addAll(reader.counters());
    }

    /** Takes records from batches as long as the reader has any, and returns their number. */
    private long readBatches(
            RecordBatch start, long before, RecordReader reader, Pipeline pipeline, Operator<Object, Object> sink)
            throws IOException, TaskException {
        if (columns == null || !columns.takes(start)) {
            CurrentRow current = new CurrentRow(tracker, latch, environment.cancellation());
            columns = new ColumnPipeline(start.vectors(), branch.transforms(), pipeline, sink, current);
        }
        long records = before;
        for (RecordBatch batch = start; batch != null; batch = reader.nextBatch()) {
            records -= batch.taken();
            try {
                columns.consume(batch, records + batch.taken(), tally);
            } catch (Throwable e) {
                long failed = records + batch.taken() - 1;
                throw failure(e, failed, () -> readAgain(failed), reader, pipeline);
            }
            records += batch.taken();
            reportProgress(reader);
        }
        tally.add(Counter.MAP_BATCHED_RECORDS, records - before);
        return records - before;
    }

    private void reportProgress(RecordReader reader) {
        environment
                .progress()
                .progress(Math.min(
                        1,
                        (double) reader.bytesRead() / Math.max(1, task.split().bytes())));
    }

    /**
     * Attributes an exception to the current record, or to the earlier one for which a batch has failed.
     *
     * @param record supplies the current record
     */
    private UserCodeException failure(
            Throwable thrown, long current, RecordSupplier record, RecordReader reader, Pipeline pipeline)
            throws IOException, TaskException {
        latch.check();
        Optional<InputTracker.Failure> earlier = tracker.failure();
        if (earlier.isPresent()) {
            long position = earlier.get().record();
            try (RecordReader again = open()) {
                advance(again, position);
                return UserCodeException.atRecord(
                        FAILED,
                        position,
                        LocatedTaskContext.describe(again),
                        text(again::record),
                        earlier.get().cause());
            }
        }
        String location = LocatedTaskContext.describe(reader);
        pipeline.checkOperators(location);
        return UserCodeException.atRecord(FAILED, current, location, text(record), thrown);
    }

    /** Returns the text of a row of a batch, which has only the columns that the functions read. */
    private String readAgain(long position) throws IOException, TaskException {
        try (RecordReader again = open()) {
            advance(again, position);
            return text(again::record);
        }
    }

    /** Moves a new reader to an earlier record. Remembering each record would slow down every task. */
    private void advance(RecordReader again, long position) throws IOException, TaskException {
        for (long read = firstRecord; read <= position && again.next(); read++) {
            environment.cancellation().check();
        }
    }

    /** Returns an empty string if the record cannot be read or printed, because that must not hide the failure. */
    private static String text(RecordSupplier record) {
        try {
            Object value = record.get();
            if (value instanceof Object[] fields) {
                return Arrays.deepToString(fields);
            }
            return value instanceof byte[] bytes
                    ? new String(bytes, StandardCharsets.UTF_8)
                    : Objects.requireNonNullElse(value.toString(), "");
        } catch (IOException
                | TaskException
                | RuntimeException
                | LinkageError
                | AssertionError
                | StackOverflowError e) {
            return "";
        }
    }
}
