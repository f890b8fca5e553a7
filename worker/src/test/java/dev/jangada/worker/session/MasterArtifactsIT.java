package dev.jangada.worker.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.FetchArtifactRequest;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.security.Security;
import dev.jangada.worker.FakeLeader;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MasterArtifactsIT {
    private static final class SilentAfterOneChunk extends WorkerGrpc.WorkerImplBase {
        @Override
        public void fetchArtifact(FetchArtifactRequest request, StreamObserver<ArtifactChunk> out) {
            out.onNext(ArtifactChunk.newBuilder()
                    .setBytes(ByteString.copyFromUtf8("the b"))
                    .build());
        }
    }

    @Test
    void nextMasterContinuesWhereASilentOneStopped() throws IOException {
        Server silent = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new SilentAfterOneChunk())
                .build()
                .start();
        try (FakeLeader healthy = FakeLeader.following("m2").has("d", "the bytes".getBytes(StandardCharsets.UTF_8))) {
            ByteArrayOutputStream fetched = new ByteArrayOutputStream();
            new MasterArtifacts(List.of("127.0.0.1:" + silent.getPort(), healthy.address()), () -> "c1", Security.NONE)
                    .fetch("d", fetched);
            assertThat(fetched.toString(StandardCharsets.UTF_8)).isEqualTo("the bytes");
        } finally {
            silent.shutdownNow();
        }
    }
}
