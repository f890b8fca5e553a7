package dev.jangada.planner.staged;

import dev.jangada.api.Resources;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One step of a {@link StagedOperator}. Immutable.
 *
 * @param outline what users see
 * @param scan the files that are divided among the tasks, if the stage reads any
 * @param tasks the number of tasks of a stage without a scan
 * @param partitions the number of partitions that each task writes, or 0 for the last stage
 * @param keeps the earlier results that later stages read; workers delete the others
 * @param needs what each task reserves besides its slot
 * @param state what the planner of the next stage receives; the masters accept about 60 KiB
 * @param work runs one task
 */
public record Stage(
        Outline outline,
        Optional<Scan> scan,
        int tasks,
        int partitions,
        Set<Integer> keeps,
        Resources needs,
        Utf8 state,
        Work work) {

    /**
     * The description of a stage.
     *
     * @param name a few words
     * @param notes sentences about the planner's choices
     * @param reads the results that the stage reads
     * @param broadcasts those of them that each task reads completely
     * @param stagesLeft the expected number of later stages
     */
    public record Outline(
            String name, List<String> notes, List<Integer> reads, List<Integer> broadcasts, int stagesLeft) {}

    /**
     * An input of the job.
     *
     * @param format selects the files and says where they can be split; its reader is never opened
     * @param splitBytes the size of a split; many small files can still take several tasks
     */
    public record Scan(String input, ReadFormat<?> format, long splitBytes) {}

    /** The code of a task. */
    @FunctionalInterface
    public interface Work {
        /** Runs the task. Each attempt must write the same rows to each partition, though the bytes may differ. */
        void run(StageTask task) throws Exception;
    }

    /** Returns a stand-in for all stages that have not been planned, for checks and previews. */
    public static Stage unplanned(String name, List<Integer> reads) {
        return new Stage(
                new Outline(name, List.of(), reads, List.of(), 0),
                Optional.empty(),
                1,
                0,
                Set.of(),
                Resources.NONE,
                Utf8.of(""),
                task -> {
                    throw new IllegalStateException("a stage of " + name + " runs without a plan");
                });
    }

    /** Returns whether the stage emits the operator's records. */
    public boolean isLast() {
        return partitions == 0;
    }
}
