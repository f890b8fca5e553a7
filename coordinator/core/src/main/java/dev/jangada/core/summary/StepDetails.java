package dev.jangada.core.summary;

import java.util.List;

/**
 * The tasks of one step: their distributions and their timeline.
 *
 * @param number the number in the step's id
 * @param activeMillis see {@link StepSummary#activeMillis}; the details of short steps are dropped first
 * @param splitsHotKeys whether several reduce tasks shared the hot keys of a join
 * @param stages the map and reduce stages that have finished tasks
 */
public record StepDetails(
        int number, long activeMillis, boolean splitsHotKeys, List<StageSummary> stages, List<AttemptSpan> timeline) {
    private static final int BYTES = 128;

    public StepDetails {
        stages = List.copyOf(stages);
        timeline = List.copyOf(timeline);
    }

    long bytes() {
        long bytes = BYTES;
        for (StageSummary stage : stages) {
            bytes += stage.bytes();
        }
        for (AttemptSpan span : timeline) {
            bytes += span.bytes();
        }
        return bytes;
    }
}
