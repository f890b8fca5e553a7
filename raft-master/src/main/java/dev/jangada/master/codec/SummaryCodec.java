package dev.jangada.master.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.jangada.core.Blob;
import dev.jangada.core.summary.StepSummary;

/** Converts the descriptions of steps for the API. */
public final class SummaryCodec {
    private SummaryCodec() {}

    public static dev.jangada.protocol.v1.StepSummary.Builder encode(StepSummary step) {
        return dev.jangada.protocol.v1.StepSummary.newBuilder()
                .setNumber(step.number())
                .setLastNumber(step.lastNumber())
                .setPosition(step.position())
                .setEntry(step.entry())
                .setCall(step.call())
                .setIteration(step.iteration())
                .setIterations(step.iterations())
                .setOutcome(step.outcome().name())
                .setStartedAtMillis(step.beganMillis())
                .setEndedAtMillis(step.endedMillis())
                .setActiveMillis(step.activeMillis())
                .setAttempts(step.attempts())
                .putAllCounters(step.counters().values())
                .addAllBranchRecords(step.branchRecords())
                .setResultRecords(step.resultRecords())
                .setResultBytes(step.resultBytes());
    }

    /** Decodes a planner's description. A job's code can forge one, so a malformed description counts as empty. */
    public static <M extends Message> M parse(Blob description, M empty, Parser<M> parser) {
        try {
            return parser.parseFrom(BlobCodec.encode(description));
        } catch (InvalidProtocolBufferException e) {
            return empty;
        }
    }
}
