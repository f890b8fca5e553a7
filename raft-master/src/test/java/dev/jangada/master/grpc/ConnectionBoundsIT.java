package dev.jangada.master.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ListJobsRequest;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A server without services: who is connected is told that there is no such method. */
class ConnectionBoundsIT {
    private final List<ManagedChannel> channels = new ArrayList<>();

    private ManagedChannel connect(Server server) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        channels.add(channel);
        return channel;
    }

    private static Status.Code ask(ManagedChannel channel) {
        try {
            ClientGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(10, TimeUnit.SECONDS)
                    .listJobs(ListJobsRequest.getDefaultInstance());
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @Test
    void connectionsBeyondTheBoundEndUntilAnotherIsClosed() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addTransportFilter(new ConnectionBounds(2, 10, new RefusalCounter()))
                .build()
                .start();
        try {
            ManagedChannel first = connect(server);
            assertThat(ask(first)).isEqualTo(Status.Code.UNIMPLEMENTED);
            assertThat(ask(connect(server))).isEqualTo(Status.Code.UNIMPLEMENTED);
            ManagedChannel third = connect(server);
            assertThat(ask(third)).isEqualTo(Status.Code.INTERNAL); // its connection was ended
            first.shutdownNow();
            await().atMost(20, TimeUnit.SECONDS).until(() -> ask(third) == Status.Code.UNIMPLEMENTED);
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
            server.shutdownNow();
        }
    }
}
