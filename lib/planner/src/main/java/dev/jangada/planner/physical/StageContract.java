package dev.jangada.planner.physical;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StageContext;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.check.PlanStateCheck;
import dev.jangada.usercode.loader.UserClassLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls to a staged operator for one stage, and checks that it keeps its contract. The engine and
 * {@code LocalRun} share it. Without the checks, a read of a partition that does not exist would look like a damaged
 * output of a healthy worker.
 *
 * <p>A breach throws {@link JobDefinitionException}. It fails the attempt even if the operator catches it, and so does
 * a failure to read or write. Otherwise a task could commit without some of its input. Owned by one attempt.
 */
public final class StageContract {
    private final StagedOperator operator;
    private final int number;
    private final SortedMap<Integer, Integer> partitions;
    /** The first breach, or failure to read or write. A thread that the operator has started can set it. */
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    /**
     * Creates the contract of a stage.
     *
     * @param number the number of the stage
     * @param inputs the number of the operator's input data sets
     * @param kept the number of partitions of each earlier stage whose result still exists
     */
    public StageContract(StagedOperator operator, int number, int inputs, Map<Integer, Integer> kept) {
        this.operator = operator;
        this.number = number;
        this.partitions = new TreeMap<>(kept);
        for (int i = 0; i < inputs; i++) {
            partitions.put(StagedOperator.resultOfInput(i), 1);
        }
    }

    /** Returns the results that exist after a stage that is not the last, each with its number of partitions. */
    public static SortedMap<Integer, Integer> keptAfter(Map<Integer, Integer> kept, int number, StagePlan stage) {
        SortedMap<Integer, Integer> after = new TreeMap<>(kept);
        after.keySet().retainAll(stage.keeps());
        after.put(number, stage.partitions());
        return after;
    }

    /** Lets an operator report mistakes before the job's first step. */
    public static void check(StagedOperator operator, StagePlanning planning) throws Exception {
        try {
            operator.check(planning);
        } catch (IOException e) {
            throw attributed(operator, e);
        }
    }

    /**
     * Wraps an I/O failure of the user's own code, which would otherwise count as a failure of the worker's disk. A
     * failure of the storage has one of our classes.
     */
    private static Exception attributed(StagedOperator operator, Exception thrown) {
        return thrown instanceof IOException
                        && !thrown.getClass().getName().startsWith("dev.jangada.")
                        && !UserClassLoader.isShared(operator.getClass().getName())
                ? new ExecutionException(thrown)
                : thrown;
    }

    /** Lets the operator plan the stage, and returns the plan. */
    public byte[] plan(byte[] state, StagePlanning planning) throws Exception {
        PlanStateCheck fields = new PlanStateCheck(operator);
        byte[] plan = guarded(() -> operator.plan(state, new CheckedPlanning(planning)));
        fields.run();
        if (plan == null) {
            throw broken("has the plan null: return an empty array instead");
        } else if (plan.length > StagedOperator.MAX_PLAN_BYTES) {
            throw broken("has a plan of " + plan.length + " bytes, and the limit is " + StagedOperator.MAX_PLAN_BYTES
                    + ": let a task write the data, and read that result");
        }
        stage(plan);
        return plan;
    }

    /** Lets the operator decode a plan. */
    public StagePlan stage(byte[] plan) {
        StagePlan stage;
        try {
            stage = operator.stage(plan.clone());
        } catch (JobDefinitionException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new JobDefinitionException(subject() + " cannot be made from its plan: stage(...) threw " + e, e);
        }
        if (stage == null) {
            throw broken("is null: return StagePlan.of(...) from stage(...)");
        }
        stage.scan().ifPresent(scan -> requireInput(scan.input()));
        stage.outline().reads().forEach(this::partitionsOf);
        stage.outline().broadcasts().forEach(this::partitionsOf);
        stage.keeps().stream().filter(result -> result < number).forEach(this::partitionsOf);
        return stage;
    }

    /** Runs a task of the stage. */
    public void run(StagePlan stage, StageTask task) throws Exception {
        guarded(() -> {
            stage.work().run(new CheckedTask(stage, task));
            return true;
        });
    }

    /** Calls the operator, and throws the recorded failure in place of whatever the operator has made of it. */
    private <T> T guarded(Callable<T> call) throws Exception {
        T result;
        try {
            result = call.call();
        } catch (Exception e) {
            throw Objects.requireNonNullElse(failure.get(), attributed(operator, e));
        }
        Exception caught = failure.get();
        if (caught != null) {
            throw caught;
        }
        return result;
    }

    private String subject() {
        return "stage " + number + " of " + operator.getClass().getName();
    }

    private JobDefinitionException broken(String what) {
        return recorded(new JobDefinitionException(subject() + " " + what));
    }

    private <E extends Exception> E recorded(E thrown) {
        failure.compareAndSet(null, thrown);
        return thrown;
    }

    /** A call to the engine that passes values to a visitor. */
    @FunctionalInterface
    private interface Visit<T> {
        void with(StageContext.Visitor<T> visitor) throws Exception;
    }

    /**
     * Makes a call, and records its failure. The operator may handle a malformed file, and an exception of its own
     * visitor.
     */
    private <T> void visit(StageContext.Visitor<T> visitor, Visit<T> call) throws Exception {
        List<Exception> own = new ArrayList<>();
        try {
            call.with(value -> {
                try {
                    visitor.visit(value);
                } catch (Exception e) {
                    own.add(e);
                    throw e;
                }
            });
        } catch (Exception e) {
            throw own.contains(e) || e instanceof FormatException ? e : recorded(e);
        }
    }

    private void requireInput(String input) {
        if (!operator.inputNames().contains(input)) {
            throw broken("reads the input '" + input + "': add that name to the result of inputNames()");
        }
    }

    private int partitionsOf(int result) {
        Integer count = partitions.get(result);
        if (count != null) {
            return count;
        } else if (result < 0) {
            throw broken("reads the data set with the index " + StagedOperator.resultOfInput(result)
                    + ": add it to the inputs of runStages(...)");
        }
        throw broken("uses the result of stage " + result
                + (result >= number
                        ? ", which has not run yet: read only the results of earlier stages"
                        : ", which has been deleted: call keeping(" + result + ") on every stage in between"));
    }

    private class CheckedContext implements StageContext {
        private final Thread owner = Thread.currentThread();
        private final StageContext context;

        CheckedContext(StageContext context) {
            this.context = context;
        }

        void requireOwner(String method) {
            if (!Thread.currentThread().equals(owner)) {
                throw broken("calls " + method
                        + "(...) from another thread: collect the results of that thread, and make the call"
                        + " from the thread of the attempt");
            }
        }

        @Override
        public Path scratchDirectory() {
            return context.scratchDirectory();
        }

        @Override
        public boolean progress(double fraction) {
            return context.progress(fraction >= 0 ? Math.min(fraction, 1) : 0); // NaN counts as 0.
        }

        @Override
        public int parts(int result) {
            partitionsOf(result);
            return context.parts(result);
        }

        @Override
        public void read(int result, int part, int first, int count, Visitor<Utf8> blocks) throws Exception {
            requireOwner("read");
            if (part < 0 || part >= parts(result)) {
                throw broken("reads part " + part + " of result " + result + ", which has " + parts(result)
                        + " parts: parts(result) gives their number");
            } else if (first < 0 || count < 0 || count > partitionsOf(result) - first) {
                throw broken("reads " + count + " partitions from number " + first + " of result " + result
                        + ", which has " + partitionsOf(result) + ": pass their number to writing(...)");
            } else if (count > 0) {
                visit(blocks, each -> context.read(result, part, first, count, each));
            }
        }
    }

    private final class CheckedPlanning extends CheckedContext implements StagePlanning {
        private final StagePlanning planning;

        CheckedPlanning(StagePlanning planning) {
            super(planning);
            this.planning = planning;
        }

        @Override
        public List<ListedFile> files(String input) throws Exception {
            requireInput(input);
            return planning.files(input);
        }

        @Override
        public void open(String input, int file, ReadFormat<?> format, Visitor<InputRange> visitor) throws Exception {
            requireInput(input);
            requireOwner("open");
            visit(visitor, each -> planning.open(input, file, format, each));
        }

        @Override
        public OptionalLong bytes(int result) throws Exception {
            partitionsOf(result);
            return planning.bytes(result);
        }

        @Override
        public Optional<Size> measured() {
            return planning.measured();
        }

        @Override
        public int parallelism() {
            return planning.parallelism();
        }

        @Override
        public int fixedPartitions() {
            return planning.fixedPartitions();
        }

        @Override
        public long fixedSplitBytes() {
            return planning.fixedSplitBytes();
        }
    }

    private final class CheckedTask extends CheckedContext implements StageTask {
        private final StagePlan stage;
        private final StageTask task;
        private int written;

        CheckedTask(StagePlan stage, StageTask task) {
            super(task);
            this.stage = stage;
            this.task = task;
        }

        @Override
        public int index() {
            return task.index();
        }

        @Override
        public void scan(Visitor<InputRange> visitor) throws Exception {
            if (stage.scan().isEmpty()) {
                throw broken("calls scan(...), but has no files: call scanning(...) on its StagePlan");
            }
            requireOwner("scan");
            visit(visitor, task::scan);
        }

        @Override
        public void write(int partition, Utf8 block) throws IOException {
            requireOwner("write");
            if (stage.isLast()) {
                throw broken(
                        "writes a block, but is the last stage: call emit(...), or call writing(...) on its StagePlan");
            } else if (partition < 0 || partition >= stage.partitions()) {
                throw broken("writes to partition " + partition + ", but has " + stage.partitions()
                        + ": number them from 0, and use Math.floorMod for a hash");
            } else if (partition < written) {
                throw broken("writes to partition " + partition + " after partition " + written
                        + ": collect the blocks, and write the partitions in ascending order");
            }
            written = partition;
            try {
                task.write(partition, block);
            } catch (IOException e) {
                throw recorded(e);
            }
        }

        @Override
        public void emit(Object record) throws Exception {
            if (!stage.isLast()) {
                throw broken(
                        "emits a record, but is not the last stage: write it as a block, and emit it from the last");
            }
            requireOwner("emit");
            try {
                task.emit(record);
            } catch (Exception e) {
                throw recorded(e);
            }
        }

        @Override
        public void count(Size input, Size output) {
            if (input.rows() < 0 || input.bytes() < 0 || output.rows() < 0 || output.bytes() < 0) {
                throw broken("counts a negative size: count only what the task has read and written");
            }
            requireOwner("count");
            task.count(input, output);
        }
    }
}
