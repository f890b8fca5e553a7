package dev.jangada.worker.job;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.common.Checksums;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.PlannerState;
import java.util.HexFormat;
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

    static CheckedInputs checkedInputs(JobDescription step) {
        try {
            return CheckedInputs.parseFrom(step.getCheckedInputs());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the checked inputs of " + step.getJob() + " are damaged", e);
        }
    }

    /** Returns the key under which the check of a resume stores the replacement of a state. */
    public static String keyOf(ByteString state) {
        return HexFormat.of().formatHex(Checksums.sha256().digest(state.toByteArray()));
    }

    /** Returns a state as the last check of a resume has left it. The masters still have the original. */
    public static ByteString revised(ByteString state, CheckedInputs checked) {
        return checked.getRevisedCount() == 0 ? state : checked.getRevisedOrDefault(keyOf(state), state);
    }

    /** Returns the description of a step, with the states that fit the job's present program. */
    static JobDescription revised(JobDescription step) {
        CheckedInputs checked = checkedInputs(step);
        JobDescription.Builder revised = step.toBuilder();
        if (step.hasPlan()) {
            revised.getPlanBuilder().setShared(revised(step.getPlan().getShared(), checked));
        }
        if (step.hasStep()) {
            revised.getStepBuilder().setFrom(revised(step.getStep().getFrom(), checked));
        }
        return revised.build();
    }
}
