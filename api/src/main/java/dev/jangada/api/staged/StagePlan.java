package dev.jangada.api.staged;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One stage of a {@link StagedOperator}. Immutable. Start with {@link #of}:
 *
 * <pre>{@code
 * StagePlan.of("count", 8, task -> task.write(0, counts)).writing(1).passing(state);
 * }</pre>
 *
 * @param outline what users see
 * @param scan the files that are divided among the tasks, if the stage reads any
 * @param tasks the number of tasks of a stage without a scan
 * @param partitions the number of partitions that each task writes, or 0 for the last stage
 * @param keeps the earlier results that later stages read; workers delete the others
 * @param needs what each task reserves besides its slot, such as bytes of {@code memory} or a number of {@code gpu}
 * @param state what the planner of the next stage receives
 * @param work runs one task
 */
@Experimental
public record StagePlan(
        Outline outline,
        Optional<Scan> scan,
        int tasks,
        int partitions,
        Set<Integer> keeps,
        Map<String, Long> needs,
        Utf8 state,
        Work work) {

    /** The largest number of tasks of a stage, and of partitions. */
    public static final int MAX_TASKS = 100_000;

    /** The largest state, in bytes. The masters accept 64 KiB between two steps, and the engine needs some of that. */
    public static final int MAX_STATE_BYTES = 52 << 10;

    /**
     * Checks the limits, and copies the collections.
     *
     * @param outline what users see
     * @param scan the files that are divided among the tasks
     * @param tasks the number of tasks of a stage without a scan
     * @param partitions the number of partitions, or 0
     * @param keeps the earlier results that later stages read
     * @param needs what each task reserves
     * @param state what the next planner receives
     * @param work runs one task
     * @throws JobDefinitionException if a number or the state is out of range
     */
    public StagePlan {
        needs = Map.copyOf(needs);
        Objects.requireNonNull(work, "work");
        keeps = Set.copyOf(keeps);
        String stage = "the stage '" + outline.name() + "' has ";
        if (scan.isEmpty() && (tasks < 1 || tasks > MAX_TASKS)) {
            throw new JobDefinitionException(stage + tasks + " tasks: give it from 1 to " + MAX_TASKS);
        }
        if (partitions < 0 || partitions > MAX_TASKS) {
            throw new JobDefinitionException(stage + partitions + " partitions: give it from 1 to " + MAX_TASKS);
        }
        if (state.length() > MAX_STATE_BYTES) {
            throw new JobDefinitionException(stage + "a state of " + state.length() + " bytes, and the limit is "
                    + MAX_STATE_BYTES + ": let a task write the data, and keep that result");
        }
    }

    /**
     * The description of a stage, for the console and for {@code jangada plan}. It does not affect the result.
     *
     * @param name a few words
     * @param notes sentences about the planner's choices
     * @param reads the results that the stage reads
     * @param broadcasts those of them that each task reads completely
     * @param stagesLeft the expected number of later stages
     */
    public record Outline(
            String name, List<String> notes, List<Integer> reads, List<Integer> broadcasts, int stagesLeft) {
        /**
         * Copies the lists.
         *
         * @param name a few words
         * @param notes sentences about the choices of the planner
         * @param reads the results that the stage reads
         * @param broadcasts those that each task reads completely
         * @param stagesLeft the expected number of later stages
         */
        public Outline {
            notes = List.copyOf(notes);
            reads = List.copyOf(reads);
            broadcasts = List.copyOf(broadcasts);
        }
    }

    /**
     * An input of the job that is divided among the tasks.
     *
     * @param input one of the operator's {@linkplain StagedOperator#inputNames inputs}
     * @param format selects the files and says where they can be split; its reader is never opened
     * @param splitBytes the size of a split; many small files can still take several tasks
     */
    public record Scan(String input, ReadFormat<?> format, long splitBytes) {
        /**
         * Checks the size.
         *
         * @param input the name of the input
         * @param format selects the files
         * @param splitBytes the size of a split
         * @throws JobDefinitionException unless it is positive
         */
        public Scan {
            if (splitBytes < 1) {
                throw new JobDefinitionException("the scan of '" + input + "' has splits of " + splitBytes
                        + " bytes: give a positive size, such as 64 MiB");
            }
        }
    }

    /** The code of a task. */
    @FunctionalInterface
    public interface Work {
        /**
         * Runs one attempt at a task.
         *
         * @param task the attempt
         * @throws Exception to fail the attempt
         */
        void run(StageTask task) throws Exception;
    }

    /**
     * Returns a last stage, whose tasks emit records. {@link #writing} turns it into an earlier one.
     *
     * @param name a few words, which users see
     * @param tasks the number of tasks, from 1 to {@link #MAX_TASKS}
     * @param work runs one task
     * @return the stage
     */
    public static StagePlan of(String name, int tasks, Work work) {
        Outline outline = new Outline(name, List.of(), List.of(), List.of(), 0);
        return new StagePlan(outline, Optional.empty(), tasks, 0, Set.of(), Map.of(), Utf8.of(""), work);
    }

    /**
     * Returns a copy whose tasks write blocks into this many partitions. Another stage follows it.
     *
     * @param count the number of partitions
     * @return the copy
     * @throws JobDefinitionException unless the number is from 1 to {@link #MAX_TASKS}
     */
    public StagePlan writing(int count) {
        if (count == 0) {
            throw new JobDefinitionException(
                    "the stage '" + outline.name() + "' writes 0 partitions: give it at least 1");
        }
        return new StagePlan(outline, scan, tasks, count, keeps, needs, state, work);
    }

    /**
     * Returns a copy that passes these bytes to the planner of the next stage. The limit is {@link #MAX_STATE_BYTES}.
     *
     * @param bytes the state
     * @return the copy
     */
    public StagePlan passing(byte[] bytes) {
        return new StagePlan(outline, scan, tasks, partitions, keeps, needs, Utf8.wrap(bytes.clone()), work);
    }

    /**
     * Returns a copy that keeps earlier results for the next stage. Its own result and the inputs are always kept.
     *
     * @param results the numbers of earlier stages
     * @return the copy
     */
    public StagePlan keeping(int... results) {
        Set<Integer> kept = Set.copyOf(Arrays.stream(results).boxed().toList());
        return new StagePlan(outline, scan, tasks, partitions, kept, needs, state, work);
    }

    /**
     * Returns a copy that has a task for each split of an input.
     *
     * @param files the input, and how it is split
     * @return the copy
     */
    public StagePlan scanning(Scan files) {
        return new StagePlan(outline, Optional.of(files), tasks, partitions, keeps, needs, state, work);
    }

    /**
     * Returns whether the stage emits the operator's records.
     *
     * @return true if it writes no partitions
     */
    public boolean isLast() {
        return partitions == 0;
    }
}
