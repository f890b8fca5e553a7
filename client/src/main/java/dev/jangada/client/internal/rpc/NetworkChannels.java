package dev.jangada.client.internal.rpc;

import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.Transport;
import dev.jangada.security.Security;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Opens channels to masters in other processes. A separate class, so that an embedded run loads no Netty. Thread-safe.
 */
final class NetworkChannels {
    private static final Pattern IP_LITERAL = Pattern.compile("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");
    private static final int MAX_ANSWER = 64 << 20;

    /**
     * A small window makes the client acknowledge a download often, and gRPC enlarges it on a fast link. With the
     * default of 1 MiB, the client would be silent for so long on a slow link that the master's keep-alive closes the
     * connection.
     */
    private static final int FIRST_WINDOW_BYTES = 64 << 10;

    /**
     * A dedicated event loop that stops on close. gRPC's shared threads stay blocked in the kernel for another second,
     * and an exiting JVM waits 300 ms for such threads (VM_Exit::wait_for_threads_in_native_to_block in HotSpot).
     */
    private final EventLoopGroup network =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("masters", true), NioIoHandler.newFactory());

    ManagedChannel open(HostPort master, Security security) {
        return Transport.open(
                builder(master)
                        .initialFlowControlWindow(FIRST_WINDOW_BYTES)
                        .maxInboundMessageSize(MAX_ANSWER)
                        .disableServiceConfigLookUp(),
                security,
                network);
    }

    /** IP literals bypass gRPC's name resolver, which is slow to load. */
    private static NettyChannelBuilder builder(HostPort master) {
        if (IP_LITERAL.matcher(master.host()).matches()) {
            try {
                return NettyChannelBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getByName(master.host()), master.port()));
            } catch (UnknownHostException e) {
                return NettyChannelBuilder.forAddress(master.host(), master.port());
            }
        }
        return NettyChannelBuilder.forAddress(master.host(), master.port());
    }

    /** Stops the event loop, and waits for at most the given time. */
    void stop(long seconds) throws InterruptedException {
        network.shutdownGracefully(0, seconds, TimeUnit.SECONDS).await(seconds, TimeUnit.SECONDS);
    }
}
