package dev.jangada.protocol;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.security.Security;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SilentConnectionsIT {
    private static final class Master extends ClientGrpc.ClientImplBase {
        @Override
        public void listMasters(ListMastersRequest request, StreamObserver<ListMastersResponse> out) {
            out.onNext(ListMastersResponse.getDefaultInstance());
            out.onCompleted();
        }
    }

    private static ListMastersResponse call(ManagedChannel channel) {
        return ClientGrpc.newBlockingStub(channel)
                .withDeadlineAfter(500, TimeUnit.MILLISECONDS)
                .listMasters(ListMastersRequest.getDefaultInstance());
    }

    @Test
    void channelReplacesAConnectionThatStaysOpenAndSilent() throws IOException {
        ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        InetSocketAddress address = new InetSocketAddress(port.getInetAddress(), port.getLocalPort());
        ManagedChannel channel = Transport.open(NettyChannelBuilder.forAddress(address), Security.NONE);
        assertThatThrownBy(() -> call(channel)).hasMessageContaining("DEADLINE_EXCEEDED");
        try (Socket stranded = port.accept()) {
            port.close();
            Server back = NettyServerBuilder.forAddress(address)
                    .addService(new Master())
                    .build()
                    .start();
            try {
                await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> call(channel));
            } finally {
                back.shutdownNow();
            }
        } finally {
            channel.shutdownNow();
        }
    }
}
