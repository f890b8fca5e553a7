package dev.jangada.worker.job;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.protocol.v1.PlannerState;
import java.util.Optional;

/** Encodes what a planner passes to its tasks and to the next step. The masters forward it as opaque bytes. */
public final class PlannerStates {
    private PlannerStates() {}

    /** Encodes the planner's fingerprints together with an encoded {@link StepPlan} or plan cursor. */
    public static ByteString encode(Optional<PathFingerprints> fingerprints, byte[] plan) {
        PlannerState.Builder state = PlannerState.newBuilder().setPlan(ByteString.copyFrom(plan));
        fingerprints.map(PathFingerprints::paths).ifPresent(state::setPaths);
        return state.build().toByteString();
    }

    /** Returns the encoded {@link StepPlan} or plan cursor. */
    public static byte[] plan(ByteString bytes) {
        return decode(bytes).getPlan().toByteArray();
    }

    static PlannerState decode(ByteString bytes) {
        try {
            return PlannerState.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the state that the planner passed on is damaged", e);
        }
    }
}
