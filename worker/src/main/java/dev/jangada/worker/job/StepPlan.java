package dev.jangada.worker.job;

import com.google.protobuf.ByteString;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.Plan;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The information that a step's planner passes to its tasks. The masters forward it as opaque bytes.
 *
 * @param ranges the key ranges for range partitioning
 * @param position the step's position in the job's plan
 * @param isWhole whether the step's only task runs the whole job
 */
public record StepPlan(KeyRanges ranges, PlanCursor position, boolean isWhole) {

    /** The first byte of a plan. It is followed by the length of the ranges, the ranges, and the position. */
    private static final byte ONE_STEP = 'P';

    private static final byte ALL_STEPS = 'A';

    private static final int HEADER = 1 + Integer.BYTES;

    /** Returns the plan of a {@code SingleTaskJob}, in which one task runs all steps. */
    public static StepPlan whole(PlanCursor start) {
        return new StepPlan(KeyRanges.NONE, start, true);
    }

    /** Creates the plan of an ordinary step. */
    public StepPlan(KeyRanges ranges, PlanCursor position) {
        this(ranges, position, false);
    }

    /** Returns whether a step's planner passed sample records to user code in order to find key ranges. */
    public static boolean isSampled(AttemptOutcome outcome) {
        Plan plan = outcome.hasPlannedStep() ? outcome.getPlannedStep().getPlan() : outcome.getPlanned();
        return decode(plan.getShared()).ranges().partitions() > 1;
    }

    /** Encodes the plan. */
    public byte[] encode() {
        byte[] keys = ranges.encode();
        byte[] at = position.encode();
        return ByteBuffer.allocate(HEADER + keys.length + at.length)
                .put(isWhole ? ALL_STEPS : ONE_STEP)
                .putInt(keys.length)
                .put(keys)
                .put(at)
                .array();
    }

    /**
     * Decodes a plan. An empty array decodes to a plan without ranges at the start of the job.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static StepPlan decode(ByteString shared) {
        byte[] bytes = PlannerStates.plan(shared);
        if (bytes.length == 0) {
            return new StepPlan(KeyRanges.NONE, PlanCursor.START);
        }
        boolean isWhole = bytes[0] == ALL_STEPS;
        if (!isWhole && bytes[0] != ONE_STEP) {
            throw new IllegalArgumentException("the plan of a step starts with the unknown byte " + bytes[0]);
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
