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

/** Fetches artifacts from the masters: from the first that has it and answers. If that one stops, the next one continues. Thread-safe. */
public final class MasterArtifacts implements ArtifactSource {

    /** A majority of the masters holds each artifact, so one of them usually starts to send at once. */
    private static final Duration SHORT_STALL = Duration.ofSeconds(2);

    /** For the second try: the link may be slow, or the master may have to fetch the artifact from another one. */
    private static final Duration LONG_STALL = Duration.ofSeconds(60);

    private volatile Supplier<List<String>> masters;
    private final Supplier<String> clusterId;
    private final Security security;

    /** From some masters, in the cluster that is known at the time of asking. */
    public MasterArtifacts(List<String> configured, Supplier<String> clusterId, Security security) {
        this.security = security;
        this.masters = () -> configured;
        this.clusterId = clusterId;
    }

    /** From now on asks the masters that a session knows. */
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
        throw new IOException("no master gives it (" + String.join("; ", answers.values()) + ")");
    }

    /** One artifact on its way to {@code target}. All masters have the same bytes, and the caller verifies the digest. */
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
