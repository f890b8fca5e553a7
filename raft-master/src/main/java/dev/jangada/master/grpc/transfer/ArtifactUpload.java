package dev.jangada.master.grpc.transfer;

import dev.jangada.core.Limits;
import dev.jangada.master.artifact.ArtifactRepository;
import dev.jangada.master.artifact.UploadSpace;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.Responses;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.UploadArtifactResponse;
import dev.jangada.security.Identity;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives one artifact from a stream. gRPC calls it from one thread at a time, and delivers the next chunk only after
 * the previous one is written.
 */
final class ArtifactUpload implements StreamObserver<ArtifactChunk> {
    private final RequestGuard guard;
    private final ArtifactRepository disk;
    private final UploadSpace space;
    private final ServerCallStreamObserver<UploadArtifactResponse> call;
    private final Consumer<RequestHeader> check;
    private final BiFunction<String, String, CompletableFuture<Integer>> then;
    private String digest = "";
    private String user = "";
    private ArtifactRepository.@Nullable Incoming incoming;
    private boolean isOpen;
    private boolean isOver;

    ArtifactUpload(
            RequestGuard guard,
            ArtifactRepository disk,
            UploadSpace space,
            ServerCallStreamObserver<UploadArtifactResponse> call,
            Consumer<RequestHeader> check,
            BiFunction<String, String, CompletableFuture<Integer>> then) {
        this.guard = guard;
        this.disk = disk;
        this.space = space;
        this.call = call;
        this.check = check;
        this.then = then;
    }

    @Override
    public void onNext(ArtifactChunk chunk) {
        if (isOver) {
            return;
        }
        try {
            if (!isOpen) {
                open(chunk);
            }
            if (incoming != null) { // otherwise the artifact is already stored
                ArtifactTransfers.write(chunk.getBytes(), incoming);
            }
        } catch (IOException | RuntimeException e) {
            fail(e);
        }
    }

    private void open(ArtifactChunk first) throws IOException {
        check.accept(first.getHeader());
        digest = ArtifactTransfers.checked(first.getDigest());
        long length = first.getLength();
        if (length <= 0 || length > ArtifactRepository.LENGTH_MAX) {
            throw Errors.exception(
                    ErrorCode.LIMIT,
                    "an artifact must have 1 to " + ArtifactRepository.LENGTH_MAX + " bytes, but this one has " + length
                            + ": omit libraries that the cluster provides from the jar");
        }
        user = Authorization.caller()
                .filter(Identity::isPerson)
                .map(Identity::name)
                .orElse(Limits.truncate(first.getUser(), Limits.REASON_LENGTH));
        isOpen = true;
        if (!disk.holds(digest)) {
            incoming = space.receive(
                    digest, length, Optional.of(user), first.getHeader().getSeenIndex());
        }
    }

    @Override
    public void onError(Throwable cause) {
        close();
    }

    @Override
    public void onCompleted() {
        if (isOver) {
            return;
        }
        try {
            if (!isOpen) {
                throw Errors.exception(ErrorCode.INVALID, "an upload must start with a chunk that contains the digest");
            }
            if (incoming != null) {
                incoming.complete();
            }
            close();
        } catch (IOException | RuntimeException e) {
            fail(e);
            return;
        }
        Responses.answer(
                guard,
                call,
                () -> then.apply(digest, user)
                        .thenApply(copies -> UploadArtifactResponse.newBuilder()
                                .setDigest(digest)
                                .setCopies(copies)
                                .build()));
    }

    private void fail(Exception why) {
        close();
        call.onError(
                why instanceof IOException
                        ? Errors.exception(ErrorCode.INVALID, "the artifact was not stored: " + why.getMessage())
                        : Responses.status(guard, why));
    }

    private void close() {
        isOver = true;
        if (incoming != null) {
            incoming.close();
            incoming = null;
        }
    }
}
