package dev.jangada.master.grpc.transfer;

import com.google.protobuf.ByteString;
import dev.jangada.master.artifact.ArtifactRepository;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.Responses;
import dev.jangada.protocol.v1.ArtifactChunk;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Streams one artifact to a caller, with flow control. Thread-safe. */
public final class ArtifactDownload {
    /** The size of a chunk, in bytes. */
    public static final int CHUNK_BYTES = 256 * 1024;

    private final RequestGuard guard;
    private final String digest;
    private final ServerCallStreamObserver<ArtifactChunk> call;
    private @Nullable InputStream bytes;
    private long length;
    private boolean isBegun;
    private boolean isOver;

    /** Creates the download. gRPC requires this to happen before the service method returns. */
    ArtifactDownload(RequestGuard guard, String digest, ServerCallStreamObserver<ArtifactChunk> call) {
        this.guard = guard;
        this.digest = digest;
        this.call = call;
        call.setOnReadyHandler(this::send);
        call.setOnCancelHandler(this::close);
    }

    /** Starts sending the artifact, which must be stored on {@code disk}. */
    synchronized void begin(ArtifactRepository disk) throws IOException {
        begin(disk.length(digest), disk.open(digest));
    }

    /** Starts sending {@code content}, and closes it at the end. */
    synchronized void begin(long contentLength, InputStream content) {
        length = contentLength;
        bytes = content;
        if (isOver) {
            close();
        }
        send();
    }

    synchronized void fail(Exception why) {
        if (!isOver) {
            close();
            call.onError(Responses.status(guard, why));
        }
    }

    private synchronized void send() {
        try {
            while (bytes != null && !isOver && call.isReady()) {
                byte[] piece = bytes.readNBytes(CHUNK_BYTES);
                if (piece.length == 0) {
                    close();
                    call.onCompleted();
                    return;
                }
                ArtifactChunk.Builder chunk = ArtifactChunk.newBuilder().setBytes(ByteString.copyFrom(piece));
                if (!isBegun) {
                    isBegun = true;
                    chunk.setDigest(digest).setLength(length);
                }
                call.onNext(chunk.build());
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private synchronized void close() {
        isOver = true;
        if (bytes != null) {
            try {
                bytes.close();
            } catch (IOException e) {
                // The file was only read, so nothing is lost.
            }
        }
    }
}
