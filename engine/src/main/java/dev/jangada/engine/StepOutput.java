package dev.jangada.engine;

import dev.jangada.api.ByteSink;
import dev.jangada.api.MapFunction;
import dev.jangada.api.TaskContext;
import dev.jangada.api.Type;
import dev.jangada.api.plan.JobPlan;
import dev.jangada.api.plan.Pair;
import dev.jangada.api.plan.Sink;
import dev.jangada.api.plan.Written;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.collect.PairCollector;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.engine.user.Place;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Leaves what a task of a step makes to later steps, in a run file. Owned by one thread. */
abstract class StepOutput implements Closeable {
    private static final String FILE = "step-output.run";

    /** An output for a task of a step that does not write the output of its job. */
    static StepOutput start(JobPlan plan, TaskEnvironment environment, CounterTally tally) throws IOException {
        Path file = environment.workDirectory().resolve(FILE);
        if (plan.sink() instanceof Sink.ForGrouping sorted) {
            int partitions = sorted.shuffle()
                    .partitions(plan.next().orElseThrow().position().partitions());
            PairCollector collector = Collectors.of(sorted.shuffle(), partitions, KeyRanges.NONE, environment, tally);
            return new Sorted(sorted, collector, environment, file);
        }
        return new AsItComes(((Sink.ForMaps) plan.sink()).types(), new RunWriter(file), environment, tally);
    }

    /** Takes records or pairs. */
    abstract Pipeline.Stage stage(TaskContext context, FailureLatch latch);

    /** Takes records or pairs that are made from the current record of a reader. */
    Pipeline.Stage stage(Place place, TaskContext context, FailureLatch latch) {
        return stage(context, latch);
    }

    /** Completes the file. */
    abstract RunFile finish() throws IOException, TaskException;

    /** Partitions and sorts pairs for the grouping of a later step. */
    private static final class Sorted extends StepOutput {
        private final Sink.ForGrouping sink;
        private final PairCollector collector;
        private final TaskEnvironment environment;
        private final Path file;

        Sorted(Sink.ForGrouping sink, PairCollector collector, TaskEnvironment environment, Path file) {
            this.sink = sink;
            this.collector = collector;
            this.environment = environment;
            this.file = file;
        }

        @Override
        Pipeline.Stage stage(TaskContext context, FailureLatch latch) {
            PairEmitter emitter = PairEmitter.of(
                    Collectors.form(sink.shuffle()), collector, context, environment.cancellation(), latch);
            MapFunction<Object, Object, Object> function = sink.function();
            return pair -> function.map(pair, emitter);
        }

        @Override
        RunFile finish() throws IOException, TaskException {
            return collector.finish(file);
        }

        @Override
        public void close() throws IOException {
            collector.close();
        }
    }

    /** Keeps records or pairs in the order in which they come. */
    private static final class AsItComes extends StepOutput {
        private static final int CHECK_MASK = (1 << 8) - 1;

        private final Written types;
        private final RunWriter out;
        private final TaskEnvironment environment;
        private final CounterTally tally;
        private final ByteSink key = new ByteSink(64);
        private final ByteSink value = new ByteSink(256);
        private final StoredLocation location = new StoredLocation();
        /** Tells the location of each record, if locations are stored. Only map tasks write such results. */
        private @Nullable Place located;

        private long count;

        AsItComes(Written types, RunWriter out, TaskEnvironment environment, CounterTally tally) {
            this.types = types;
            this.out = out;
            this.environment = environment;
            this.tally = tally;
        }

        @Override
        Pipeline.Stage stage(Place place, TaskContext context, FailureLatch latch) {
            located = types.hasLocations() ? place : null;
            return stage(context, latch);
        }

        @Override
        Pipeline.Stage stage(TaskContext context, FailureLatch latch) {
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
                throw latch.keep(e);
            } catch (TaskException e) {
                throw latch.keep(e);
            }
        }

        @Override
        RunFile finish() throws IOException {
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
