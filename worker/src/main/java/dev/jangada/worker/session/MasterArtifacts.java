package dev.jangada.worker.session;

import com.google.protobuf.ByteString;
import dev.jangada.protocol.StallTimeout;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.FetchArtifactRequest;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.security.Security;
import dev.jangada.worker.artifact.ArtifactSource;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Downloads artifacts from the first master that responds with them. If that master stalls, the download resumes from
 * the next one. Thread-safe.
 */
public final class MasterArtifacts implements ArtifactSource {

    /** A majority of the masters holds each artifact, so one of them usually starts to send at once. */
    private static final Duration SHORT_STALL = Duration.ofSeconds(2);

    /**
     * The timeout of the second pass. The link may be slow, or the master may have to fetch the artifact from another
     * master.
     */
    private static final Duration LONG_STALL = Duration.ofSeconds(60);

    private volatile Supplier<List<String>> masters;
    private final Supplier<String> clusterId;
    private final Security security;

    /** Creates a source that uses the configured masters. The cluster id is read for each request. */
    public MasterArtifacts(List<String> configured, Supplier<String> clusterId, Security security) {
        this.security = security;
        this.masters = () -> configured;
        this.clusterId = clusterId;
    }

    /** Switches to the list of masters that a session maintains. */
    public void follow(Session session) {
        masters = session::masters;
    }

    @Override
    public void fetch(String digest, OutputStream target) throws IOException {
        Download download = new Download(digest, target);
        Map<String, String> answers = new LinkedHashMap<>();
        List<String> candidates = masters.get();
        for (Duration stall : List.of(SHORT_STALL, LONG_STALL)) {
            List<String> stalled = new ArrayList<>();
            for (String address : candidates) {
                try {
                    download.from(address, stall);
                    return;
                } catch (StatusRuntimeException e) {
                    answers.put(address, address + ": " + e.getMessage());
                    if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                        stalled.add(address);
                    }
                }
            }
            candidates = stalled;
        }
        throw new IOException("no master can provide it (" + String.join("; ", answers.values()) + ")");
    }

    /**
     * One download, which can resume from another master. All masters have the same bytes, and the caller verifies the
     * digest.
     */
    private final class Download {
        private final String digest;
        private final OutputStream target;
        private long written;

        Download(String digest, OutputStream target) {
            this.digest = digest;
            this.target = target;
        }

        void from(String address, Duration stall) throws IOException {
            ManagedChannel channel = MasterLink.channel(address, security);
            try {
                Iterator<ArtifactChunk> chunks = WorkerGrpc.newBlockingStub(channel)
                        .withInterceptors(new StallTimeout(stall))
                        .fetchArtifact(FetchArtifactRequest.newBuilder()
                                .setClusterId(clusterId.get())
                                .setDigest(digest)
                                .build());
                long received = 0;
                while (chunks.hasNext()) {
                    ByteString bytes = chunks.next().getBytes();
                    received += bytes.size();
                    if (received > written) {
                        bytes.substring(bytes.size() - (int) (received - written))
                                .writeTo(target);
                        written = received;
                    }
                }
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
