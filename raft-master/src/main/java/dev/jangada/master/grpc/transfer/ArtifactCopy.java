package dev.jangada.master.grpc.transfer;

import com.google.protobuf.ByteString;
import dev.jangada.master.artifact.ArtifactRepository;
import dev.jangada.protocol.SingleResponse;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.PeerGrpc;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.UploadArtifactResponse;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;

/** Streams one artifact to another master, with flow control. */
final class ArtifactCopy extends SingleResponse<UploadArtifactResponse>
        implements ClientResponseObserver<ArtifactChunk, UploadArtifactResponse> {
    private final ArtifactChunk first;
    private final InputStream bytes;

    private boolean isBegun;
    private boolean isSent;

    private ArtifactCopy(ArtifactChunk first, InputStream bytes) {
        this.first = first;
        this.bytes = bytes;
    }

    /** Starts the copy. The future completes when the other master has stored the artifact durably. */
    static CompletableFuture<UploadArtifactResponse> begin(
            PeerGrpc.PeerStub peer, RequestHeader header, String digest, String user, ArtifactRepository disk) {
        try {
            ArtifactChunk first = ArtifactChunk.newBuilder()
                    .setHeader(header)
                    .setDigest(digest)
                    .setLength(disk.length(digest))
                    .setUser(user)
                    .build();
            ArtifactCopy copy = new ArtifactCopy(first, disk.open(digest));
            peer.storeArtifact(copy);
            return copy.answer.whenComplete((stored, failure) -> copy.close());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<ArtifactChunk> call) {
        call.setOnReadyHandler(() -> send(call));
    }

    private synchronized void send(ClientCallStreamObserver<ArtifactChunk> call) {
        try {
            while (call.isReady() && !isSent) {
                byte[] piece = bytes.readNBytes(ArtifactDownload.CHUNK_BYTES);
                ArtifactChunk.Builder chunk = ArtifactChunk.newBuilder().setBytes(ByteString.copyFrom(piece));
                if (!isBegun) {
                    isBegun = true;
                    chunk.mergeFrom(first);
                }
                if (piece.length > 0) {
                    call.onNext(chunk.build());
                } else {
                    isSent = true;
                    call.onCompleted();
                }
            }
        } catch (IOException e) {
            isSent = true;
            call.cancel("the artifact could not be read", e);
        }
    }

    private synchronized void close() {
        isSent = true;
        try {
            bytes.close();
        } catch (IOException e) {
            // The file was only read, so nothing is lost.
        }
    }
}
