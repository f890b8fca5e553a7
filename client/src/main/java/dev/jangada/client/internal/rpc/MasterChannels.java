package dev.jangada.client.internal.rpc;

import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.SingleResponse;
import dev.jangada.protocol.Transport;
import dev.jangada.security.Security;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Holds one gRPC channel per master, opened on first use. Thread-safe. */
final class MasterChannels implements AutoCloseable {
    private static final Pattern IP_LITERAL = Pattern.compile("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");
    private static final int MAX_ANSWER = 64 << 20;
    private static final long CLOSE_SECONDS = 2;

    /**
     * A small window makes the client acknowledge a download often, and gRPC enlarges it on a fast link. With the
     * default of 1 MiB, the client would be silent for so long on a slow link that the master's keep-alive closes the
     * connection.
     */
    private static final int FIRST_WINDOW_BYTES = 64 << 10;

    private final Map<HostPort, ManagedChannel> channels = new HashMap<>();
    /**
     * A dedicated event loop that stops on close. gRPC's shared threads stay blocked in the kernel for another second,
     * and an exiting JVM waits 300 ms for such threads (VM_Exit::wait_for_threads_in_native_to_block in HotSpot).
     */
    private final EventLoopGroup network =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("masters", true), NioIoHandler.newFactory());

    private final Security security;
    private boolean closed;

    MasterChannels(Security security) {
        this.security = security;
    }

    /** Returns the channel to a master. A channel in connection backoff reconnects immediately. */
    synchronized ManagedChannel to(HostPort master) {
        if (closed) {
            throw new IllegalStateException("this client is closed");
        }
        ManagedChannel channel = channels.computeIfAbsent(master, this::open);
        channel.resetConnectBackoff();
        return channel;
    }

    /** Starts a unary call in the current gRPC context. */
    static <Q, A> CompletableFuture<A> call(Channel channel, MethodDescriptor<Q, A> method, Q request) {
        return SingleResponse.of(
                answer -> ClientCalls.asyncUnaryCall(channel.newCall(method, CallOptions.DEFAULT), request, answer));
    }

    private ManagedChannel open(HostPort master) {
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

    @Override
    public synchronized void close() {
        closed = true;
        channels.values().forEach(ManagedChannel::shutdownNow);
        try {
            for (ManagedChannel channel : channels.values()) {
                channel.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
            network.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).await(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
