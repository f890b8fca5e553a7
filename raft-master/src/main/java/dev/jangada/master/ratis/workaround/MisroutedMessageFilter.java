package dev.jangada.master.ratis.workaround;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Rejects Raft messages that are addressed to another master.
 *
 * <p>Each message names its recipient, but Ratis does not check it. In a group of five, that can lose a committed
 * entry:
 *
 * <ol>
 *   <li>The containers of m2 and m3 restart, and m2 gets the IP address that m3 had.
 *   <li>The connections of leader m1 to both followers now lead to m2.
 *   <li>m2 acknowledges an entry on both. m1 counts three copies and commits the entry, but only two disks have it.
 *   <li>m1 and m2 fail, and the other three elect a leader that lacks the entry.
 * </ol>
 *
 * <p>In a group of any size, m3 also receives nothing while the connection lasts. This filter only closes the stream.
 * {@code ReconnectPolicy} then makes the leader look up the right address.
 */
final class MisroutedMessageFilter implements ServerInterceptor {
    private final RaftPeerId self;

    MisroutedMessageFilter(RaftPeerId self) {
        this.self = self;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return Listeners.refusing(call, next.startCall(call, headers), this::refusal);
    }

    private Optional<Status> refusal(Object message) {
        ByteString meant = request(message).getReplyId();
        if (meant.equals(self.toByteString())) {
            return Optional.empty();
        }
        String recipient =
                meant.isEmpty() ? "nobody" : RaftPeerId.valueOf(meant).toString();
        return Optional.of(Status.FAILED_PRECONDITION.withDescription(
                "this is master " + self + ", and the message is for " + recipient));
    }

    private static RaftRpcRequestProto request(Object message) {
        if (message instanceof AppendEntriesRequestProto append) {
            return append.getServerRequest();
        } else if (message instanceof RequestVoteRequestProto vote) {
            return vote.getServerRequest();
        } else if (message instanceof InstallSnapshotRequestProto snapshot) {
            return snapshot.getServerRequest();
        } else if (message instanceof StartLeaderElectionRequestProto election) {
            return election.getServerRequest();
        } else if (message instanceof ReadIndexRequestProto read) {
            return read.getServerRequest();
        } else {
            return RaftRpcRequestProto.getDefaultInstance(); // masters send no other messages
        }
    }
}
