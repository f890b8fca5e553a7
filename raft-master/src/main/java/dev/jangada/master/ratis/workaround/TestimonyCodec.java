package dev.jangada.master.ratis.workaround;

import dev.jangada.master.ratis.config.EarlyElection.Testimony;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;

/**
 * Carries a {@link Testimony} in a pre-vote, so that it opens the connection that the vote needs next.
 *
 * <p>The candidate is not a member, so Ratis refuses the pre-vote without any effect. Its reply has the term and the
 * last entry of the recipient, which turns the refusal into a grant if it is a witness too. A master of an earlier
 * release therefore never counts as one.
 */
public final class TestimonyCodec {
    /** No master can have an id with this end, because of the parentheses. */
    private static final String SUFFIX = "+(witness)";

    private TestimonyCodec() {}

    static RequestVoteRequestProto request(Testimony own, RaftGroupId group, RaftPeerId recipient) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8(own.witness() + SUFFIX))
                        .setReplyId(recipient.toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                .setPreVote(true)
                .setCandidateTerm(own.term())
                .setCandidateLastEntry(
                        TermIndexProto.newBuilder().setTerm(own.lastTerm()).setIndex(own.lastIndex()))
                .build();
    }

    /** Returns the testimony in a request, or empty if it asks for a real vote or pre-vote. */
    public static Optional<Testimony> of(RequestVoteRequestProto request) {
        String sender = request.getServerRequest().getRequestorId().toStringUtf8();
        if (!request.getPreVote() || !sender.endsWith(SUFFIX)) {
            return Optional.empty();
        }
        String witness = sender.substring(0, sender.length() - SUFFIX.length());
        return Optional.of(testimony(witness, request.getCandidateTerm(), request.getCandidateLastEntry()));
    }

    /** Returns the reply of a witness, given that of its replica. */
    static RequestVoteReplyProto agreeing(RequestVoteReplyProto refusal) {
        RequestVoteReplyProto.Builder reply = refusal.toBuilder();
        reply.getServerReplyBuilder().setSuccess(true);
        return reply.build();
    }

    /** Returns the testimony in the reply to one, or empty if the recipient is no witness. */
    public static Optional<Testimony> of(RequestVoteReplyProto reply) {
        String witness = reply.getServerReply().getReplyId().toStringUtf8();
        return reply.getServerReply().getSuccess()
                ? Optional.of(testimony(witness, reply.getTerm(), reply.getLastEntry()))
                : Optional.empty();
    }

    private static Testimony testimony(String witness, long term, TermIndexProto last) {
        return new Testimony(witness, term, last.getTerm(), last.getIndex());
    }
}
