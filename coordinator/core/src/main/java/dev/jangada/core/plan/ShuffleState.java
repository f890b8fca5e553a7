package dev.jangada.core.plan;

import java.util.Optional;

/**
 * The measured sizes of a step, and the reduce tasks that follow from them. Each task is counted at
 * its first commit, so lost outputs do not change the sizes.
 *
 * @param mapOutputs the size of the map outputs that the step's own reduce tasks read
 * @param result the size of the step's result, if it is written for the shuffle of a later step
 * @param layout present once the core has chosen the reduce tasks
 * @param resultSinceMillis attempts that were assigned before this time ran other code, and are not in {@code result}
 */
public record ShuffleState(
        ShuffleSize mapOutputs, ShuffleSize result, Optional<ReduceLayout> layout, long resultSinceMillis) {

    /** The state of a step that has measured nothing. */
    public static final ShuffleState NONE = new ShuffleState(ShuffleSize.NONE, ShuffleSize.NONE, Optional.empty(), 0);

    /** Adds the size of a part of the result, or of a map output. */
    public ShuffleState plus(ShuffleSize size, boolean isResult) {
        return isResult
                ? new ShuffleState(mapOutputs, result.plus(size), layout, resultSinceMillis)
                : new ShuffleState(mapOutputs.plus(size), result, layout, resultSinceMillis);
    }

    public ShuffleState with(ReduceLayout chosen) {
        return new ShuffleState(mapOutputs, result, Optional.of(chosen), resultSinceMillis);
    }

    /** Returns a copy in which only the attempts from a time on will count toward the result. */
    public ShuffleState withoutResult(long nowMillis) {
        return new ShuffleState(mapOutputs, ShuffleSize.NONE, layout, nowMillis);
    }

    /** Returns the size that counts against the memory quota. */
    public long bytes() {
        return mapOutputs.stateBytes() + result.stateBytes();
    }
}
