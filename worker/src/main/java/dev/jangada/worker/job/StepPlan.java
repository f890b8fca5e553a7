package dev.jangada.worker.job;

import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.Plan;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Holds what the planner of a step tells its tasks: masters pass it on and don't look into it.
 *
 * @param ranges the ranges of keys
 * @param position where in the job the step is
 * @param isWhole whether its only task runs the whole job
 */
public record StepPlan(KeyRanges ranges, PlanCursor position, boolean isWhole) {

    /** Behind it come the length of the ranges, the ranges and the position. Ranges alone begin with another byte. */
    private static final byte WITH_POSITION = 'P';

    private static final byte ALL_STEPS = 'A';

    private static final int HEADER = 1 + Integer.BYTES;

    /** One task runs all steps of a {@code SingleTaskJob}. */
    public static StepPlan whole(PlanCursor start) {
        return new StepPlan(KeyRanges.NONE, start, true);
    }

    /** Of one step. */
    public StepPlan(KeyRanges ranges, PlanCursor position) {
        this(ranges, position, false);
    }

    /** Whether the planner of a step has shown records to user code, to find ranges of keys. */
    public static boolean isSampled(AttemptOutcome outcome) {
        Plan plan = outcome.hasPlannedStep() ? outcome.getPlannedStep().getPlan() : outcome.getPlanned();
        return decode(plan.getShared().toByteArray()).ranges().partitions() > 1;
    }

    /** As bytes; those of a job with one step are its ranges alone, as before there were others. */
    public byte[] encode() {
        byte[] keys = ranges.encode();
        if (position.equals(PlanCursor.START)) {
            return keys;
        }
        byte[] at = position.encode();
        return ByteBuffer.allocate(HEADER + keys.length + at.length)
                .put(isWhole ? ALL_STEPS : WITH_POSITION)
                .putInt(keys.length)
                .put(keys)
                .put(at)
                .array();
    }

    /**
     * What bytes hold.
     *
     * @throws IllegalArgumentException when they are of no known form
     */
    static StepPlan decode(byte[] shared) {
        byte[] bytes = PathFingerprints.skip(shared);
        boolean isWhole = bytes.length > 0 && bytes[0] == ALL_STEPS;
        if (bytes.length == 0 || (bytes[0] != WITH_POSITION && !isWhole)) {
            return new StepPlan(KeyRanges.decode(bytes), PlanCursor.START);
        }
        int length = bytes.length < HEADER
                ? -1
                : ByteBuffer.wrap(bytes, 1, Integer.BYTES).getInt();
        if (length < 0 || length > bytes.length - HEADER) {
            throw new IllegalArgumentException("the plan of a step ends too early");
        }
        int end = HEADER + length;
        return new StepPlan(
                KeyRanges.decode(Arrays.copyOfRange(bytes, HEADER, end)),
                PlanCursor.decode(Arrays.copyOfRange(bytes, end, bytes.length)),
                isWhole);
    }
}
