package dev.jangada.master.grpc.service;

import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.Responses;
import dev.jangada.master.grpc.peer.PeerHandshakeCodec;
import dev.jangada.master.grpc.transfer.ArtifactTransfers;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.DescribeRequest;
import dev.jangada.protocol.v1.FindMissingArtifactsRequest;
import dev.jangada.protocol.v1.FindMissingArtifactsResponse;
import dev.jangada.protocol.v1.HandshakeMessage;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.PeerGrpc;
import dev.jangada.protocol.v1.RemoveUploadsRequest;
import dev.jangada.protocol.v1.UploadArtifactResponse;
import dev.jangada.protocol.v1.UploadsResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The gRPC service for other masters. Thread-safe. */
public final class PeerService extends PeerGrpc.PeerImplBase {
    private final RequestGuard guard;
    private final Function<DescribeRequest, MasterInfo> self;
    private final ArtifactTransfers artifacts;
    private final UnaryOperator<PeerHandshake> handshakeHandler;

    /**
     * Creates the service. {@code handshakeHandler} checks another master's handshake and returns this master's
     * handshake.
     */
    public PeerService(
            RequestGuard guard,
            Function<DescribeRequest, MasterInfo> self,
            ArtifactTransfers artifacts,
            UnaryOperator<PeerHandshake> handshakeHandler) {
        this.guard = guard;
        this.self = self;
        this.artifacts = artifacts;
        this.handshakeHandler = handshakeHandler;
    }

    @Override
    public void handshake(HandshakeMessage request, StreamObserver<HandshakeMessage> call) {
        Responses.answer(guard, call, () -> {
            guard.checkCluster(request.getHeader().getClusterId());
            PeerHandshake answer = handshakeHandler.apply(PeerHandshakeCodec.decode(request));
            return CompletableFuture.completedFuture(PeerHandshakeCodec.encode(answer));
        });
    }

    @Override
    public void describe(DescribeRequest request, StreamObserver<MasterInfo> call) {
        Responses.answer(guard, call, () -> {
            guard.checkCluster(request.getHeader().getClusterId());
            return CompletableFuture.completedFuture(self.apply(request));
        });
    }

    @Override
    public void findMissingArtifacts(
            FindMissingArtifactsRequest request, StreamObserver<FindMissingArtifactsResponse> call) {
        Responses.answer(guard, call, () -> {
            guard.checkMember(request.getHeader().getClusterId());
            return CompletableFuture.completedFuture(FindMissingArtifactsResponse.newBuilder()
                    .addAllDigests(artifacts.missingLocally(
                            request.getDigestsList(),
                            request.hasSubmitter() ? Optional.of(request.getSubmitter()) : Optional.empty()))
                    .build());
        });
    }

    @Override
    public void removeArtifacts(RemoveUploadsRequest request, StreamObserver<UploadsResponse> call) {
        Responses.answer(guard, call, () -> {
            guard.checkCluster(request.getHeader().getClusterId());
            return CompletableFuture.completedFuture(artifacts.removeLocally(request));
        });
    }

    @Override
    public StreamObserver<ArtifactChunk> storeArtifact(StreamObserver<UploadArtifactResponse> call) {
        return artifacts.upload(
                (ServerCallStreamObserver<UploadArtifactResponse>) call,
                header -> guard.checkMember(header.getClusterId()),
                (digest, user) -> CompletableFuture.completedFuture(1));
    }
}
