package dev.jangada.client.internal.rpc;

import com.google.protobuf.UnsafeByteOperations;
import dev.jangada.protocol.SingleResponse;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.FindMissingArtifactsRequest;
import dev.jangada.protocol.v1.UploadArtifactResponse;
import io.grpc.Channel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Uploads one artifact to the leader, with flow control. The callbacks of its gRPC call own the state. */
final class ArtifactUpload extends SingleResponse<UploadArtifactResponse>
        implements ClientResponseObserver<ArtifactChunk, UploadArtifactResponse> {
    private static final int CHUNK_BYTES = 256 * 1024;

    /** The client sees no progress while the last megabytes cross a slow link, or while the leader replicates them. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    /** Later tries do not count as progress. Otherwise an upload that always fails at its end would repeat forever. */
    private static final int TRIES_WITH_PROGRESS = 10;

    private final ArtifactChunk first;
    private final byte[] bytes;
    private final Runnable onProgress;
    private boolean hasStarted;
    private int sent;

    private ArtifactUpload(ArtifactChunk first, byte[] bytes, Runnable onProgress) {
        this.first = first;
        this.bytes = bytes;
        this.onProgress = onProgress;
    }

    /** Uploads the artifacts that the masters do not have yet. Continues with the next leader after a failover. */
    static void uploadMissing(
            MasterChannels channels, ClusterView view, Map<String, byte[]> artifacts, LeaderSearch search) {
        if (artifacts.isEmpty()) {
            return;
        }
        AtomicInteger tries = new AtomicInteger();
        search.run(
                master -> {
                    Channel channel = channels.to(master);
                    FindMissingArtifactsRequest request = FindMissingArtifactsRequest.newBuilder()
                            .setHeader(view.header())
                            .addAllDigests(artifacts.keySet())
                            .build();
                    return MasterChannels.call(channel, ClientGrpc.getFindMissingArtifactsMethod(), request)
                            .thenCompose(missing -> sendAll(
                                    channel,
                                    view,
                                    missing.getDigestsList(),
                                    artifacts,
                                    tries.incrementAndGet() <= TRIES_WITH_PROGRESS ? search::progressed : () -> {}));
                },
                MAX_SILENCE,
                Optional::empty);
        view.recordLeader(search.target());
    }

    /** Sends the artifacts one after the other. */
    private static CompletableFuture<String> sendAll(
            Channel channel, ClusterView view, List<String> digests, Map<String, byte[]> artifacts, Runnable progress) {
        CompletableFuture<String> done = CompletableFuture.completedFuture("");
        for (String digest : digests) {
            byte[] bytes = artifacts.get(digest);
            if (bytes != null) {
                ArtifactChunk first = ArtifactChunk.newBuilder()
                        .setHeader(view.header())
                        .setDigest(digest)
                        .setLength(bytes.length)
                        .setUser(System.getProperty("user.name", ""))
                        .build();
                ArtifactUpload upload = new ArtifactUpload(first, bytes, progress);
                done = done.thenCompose(previous -> {
                    ClientGrpc.newStub(channel).uploadArtifact(upload);
                    return upload.answer.thenApply(UploadArtifactResponse::getDigest);
                });
            }
        }
        return done;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<ArtifactChunk> call) {
        call.setOnReadyHandler(() -> send(call));
    }

    private void send(ClientCallStreamObserver<ArtifactChunk> call) {
        if (!hasStarted) {
            hasStarted = true;
            call.onNext(first);
            endIfSent(call);
        }
        while (sent < bytes.length && call.isReady()) {
            int length = Math.min(CHUNK_BYTES, bytes.length - sent);
            call.onNext(ArtifactChunk.newBuilder()
                    .setBytes(UnsafeByteOperations.unsafeWrap(bytes, sent, length))
                    .build());
            sent += length;
            onProgress.run();
            endIfSent(call);
        }
    }

    private void endIfSent(ClientCallStreamObserver<ArtifactChunk> call) {
        if (sent == bytes.length) {
            call.onCompleted();
        }
    }
}
