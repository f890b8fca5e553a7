package dev.jangada.master.leader.message;

import com.google.protobuf.MessageLite;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Directive;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.SuspectedWorkers;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.ArrayList;
import java.util.List;

/** Collects directives for one worker and packs them, in order, into messages of bounded size. */
public final class DirectiveBuilder {
    /** The approximate maximum size of a message. A single larger item gets its own message. */
    static final int MESSAGE_BYTES = 1 << 20;

    private static final int SMALL_ITEM_BYTES = 64;

    private final long term;
    private final List<LeaderMessage> messages = new ArrayList<>();
    private Directive.Builder current = Directive.newBuilder();
    private int bytes;

    public DirectiveBuilder(long term) {
        this.term = term;
    }

    public void describe(JobDescription job) {
        withRoomFor(job).addJobs(job);
    }

    void mapOutputs(MapOutputs outputs) {
        withRoomFor(outputs).addMapOutputs(outputs);
    }

    public void assign(Assignment assignment) {
        withRoomFor(assignment).addAssign(assignment);
    }

    public void stop(AttemptRef attempt) {
        withRoomFor(SMALL_ITEM_BYTES).addStop(attempt);
    }

    public void grantCommit(AttemptRef attempt) {
        withRoomFor(SMALL_ITEM_BYTES).addCommitGrants(attempt);
    }

    public void upload(AttemptRef output, boolean isShortOfSpace) {
        withRoomFor(SMALL_ITEM_BYTES).addUpload(output).setShortOfSpace(isShortOfSpace);
    }

    public void discard(AttemptRef output) {
        withRoomFor(SMALL_ITEM_BYTES).addDiscard(output);
    }

    /** Tells the readers of a step that these workers have left. */
    public void departed(String step, List<WorkerToken> workers) {
        mapOutputs(MapOutputs.newBuilder().setJob(step).addAllDeparted(workers).build());
    }

    /** Tells the readers of a step that exactly these workers are suspected. */
    public void suspected(String step, List<WorkerToken> workers) {
        mapOutputs(MapOutputs.newBuilder()
                .setJob(step)
                .setSuspected(SuspectedWorkers.newBuilder().addAllWorkers(workers))
                .build());
    }

    public void settled(AttemptRef attempt) {
        withRoomFor(SMALL_ITEM_BYTES).addSettled(attempt);
    }

    public void settledLoss(AttemptRef lost) {
        withRoomFor(SMALL_ITEM_BYTES).addSettledLosses(lost);
    }

    public void forget(String job) {
        withRoomFor(SMALL_ITEM_BYTES).addForgetJobs(job);
    }

    public void fenced() {
        withRoomFor(SMALL_ITEM_BYTES).setFenced(true);
    }

    /** Returns the messages, or an empty list if nothing was added. */
    public List<LeaderMessage> finish() {
        if (bytes > 0) {
            messages.add(LeaderMessage.newBuilder()
                    .setTerm(term)
                    .setDirective(current)
                    .build());
            current = Directive.newBuilder();
            bytes = 0;
        }
        return messages;
    }

    private Directive.Builder withRoomFor(MessageLite item) {
        return withRoomFor(item.getSerializedSize());
    }

    private Directive.Builder withRoomFor(int size) {
        if (bytes + size > MESSAGE_BYTES) {
            finish();
        }
        bytes += Math.max(1, size);
        return current;
    }
}
