package dev.jangada.engine.sink;

import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.collect.PairCollector;
import dev.jangada.engine.collect.PairCollectors;
import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.run.StoredLocation;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.RecordLocation;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.transform.EmitStage;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.StageClasses;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes a task's records to a run file that later steps read. Owned by one thread. */
public abstract class StepResultWriter implements Closeable {
    private static final String FILE = "step-output.run";

    /** Creates the writer for a step that does not write the job's output. */
    public static StepResultWriter start(PhysicalStep plan, TaskEnvironment environment, CounterTally tally)
            throws IOException {
        Path file = environment.workDirectory().resolve(FILE);
        if (plan.sink() instanceof StepSink.ShuffleOutput sorted) {
            int partitions = plan.next().orElseThrow().cursor().partitions(sorted.shuffle());
            PairCollector collector =
                    PairCollectors.of(sorted.shuffle(), partitions, KeyRanges.NONE, environment, tally);
            return new ShuffleWriter(sorted, collector, environment, file);
        }
        return new MaterializingWriter(
                ((StepSink.Materialized) plan.sink()).types(), new RunWriter(file, 1), environment, tally);
    }

    /** Returns the end of the operator chain, which receives the records or pairs. */
    public abstract Operator<Object, Object> stage(TaskContext context, FailureLatch latch);

    /** Returns the end of the operator chain for records whose input location is known. */
    public Operator<Object, Object> stage(RecordLocation source, TaskContext context, FailureLatch latch) {
        return stage(context, latch);
    }

    /** Completes the run file. */
    public abstract RunFile finish() throws IOException, TaskException;

    /** Returns the number of pairs that were written for a shuffle. */
    public long pairs() {
        return 0;
    }

    /** Measures the completed run file, if it is written for a shuffle. */
    public ShuffleMeasure measure(RunFile run) {
        return ShuffleMeasure.NONE;
    }

    /** Partitions pairs for the shuffle of a later step. */
    private static final class ShuffleWriter extends StepResultWriter {
        private final StepSink.ShuffleOutput sink;
        private final PairCollector collector;
        private final TaskEnvironment environment;
        private final Path file;
        private @Nullable PairEmitter emitted;

        ShuffleWriter(StepSink.ShuffleOutput sink, PairCollector collector, TaskEnvironment environment, Path file) {
            this.sink = sink;
            this.collector = collector;
            this.environment = environment;
            this.file = file;
        }

        @Override
        public Operator<Object, Object> stage(TaskContext context, FailureLatch latch) {
            PairEmitter emitter = PairEmitter.of(
                    PairCollectors.encoding(sink.shuffle()), collector, context, environment.cancellation(), latch);
            PairFlatMapFunction<Object, Object, Object> function = sink.function();
            emitted = emitter;
            return StageClasses.create(EmitStage.class, function, emitter);
        }

        @Override
        public long pairs() {
            return Objects.requireNonNull(emitted).records();
        }

        @Override
        public ShuffleMeasure measure(RunFile run) {
            return ShuffleMeasure.of(sink.shuffle(), sink.function(), Objects.requireNonNull(emitted), collector, run);
        }

        @Override
        public RunFile finish() throws IOException, TaskException {
            return collector.finish(file);
        }

        @Override
        public void close() throws IOException {
            collector.close();
        }
    }

    /** Writes records or pairs to a single partition, in the order in which they arrive. */
    private static final class MaterializingWriter extends StepResultWriter {
        private static final int CHECK_MASK = (1 << 8) - 1;

        private final ElementTypes types;
        private final RunWriter out;
        private final TaskEnvironment environment;
        private final CounterTally tally;
        private final ByteSink key = new ByteSink(64);
        private final ByteSink value = new ByteSink(256);
        private final StoredLocation location = new StoredLocation();
        /** The location of the current record, or null if locations are not stored. Only map tasks store them. */
        private @Nullable RecordLocation located;

        private long count;

        MaterializingWriter(ElementTypes types, RunWriter out, TaskEnvironment environment, CounterTally tally) {
            this.types = types;
            this.out = out;
            this.environment = environment;
            this.tally = tally;
        }

        @Override
        public Operator<Object, Object> stage(RecordLocation source, TaskContext context, FailureLatch latch) {
            located = types.hasLocations() ? source : null;
            return stage(context, latch);
        }

        @Override
        public Operator<Object, Object> stage(TaskContext context, FailureLatch latch) {
            Type<Object> valueType = types.valueType();
            if (types.keyType().isEmpty()) {
                return record -> {
                    value.clear();
                    valueType.encode(record, value);
                    append(latch);
                };
            }
            Type<Object> keyType = types.keyType().get();
            return element -> {
                Pair pair = (Pair) element;
                key.clear();
                keyType.encode(pair.key(), key);
                value.clear();
                valueType.encode(pair.value(), value);
                append(latch);
            };
        }

        private void append(FailureLatch latch) {
            try {
                if ((++count & CHECK_MASK) == 0) {
                    environment.cancellation().check();
                }
                if (located != null) {
                    location.write(located, out);
                }
                out.append(key.bytes(), 0, key.length(), value.bytes(), 0, value.length());
            } catch (IOException e) {
                throw latch.record(e);
            } catch (TaskException e) {
                throw latch.record(e);
            }
        }

        @Override
        public RunFile finish() throws IOException {
            out.endPartition();
            RunFile run = out.finish();
            tally.add(Counter.SPILLED_RECORDS, count);
            tally.add(Counter.SPILLED_BYTES, run.bytes());
            return run;
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }
}
