package dev.jangada.client.internal.rpc;

import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.InProcessTransport;
import dev.jangada.protocol.SingleResponse;
import dev.jangada.security.Security;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Holds one gRPC channel per master, opened on first use. Thread-safe. */
final class MasterChannels implements AutoCloseable {
    private static final long CLOSE_SECONDS = 2;

    private final Map<HostPort, ManagedChannel> channels = new HashMap<>();

    /** Null until a master in another process is called. */
    private @Nullable NetworkChannels network;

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

    private synchronized ManagedChannel open(HostPort master) {
        if (InProcessTransport.serves(master.toString())) {
            return InProcessTransport.open(master.toString(), security);
        } else if (network == null) {
            network = new NetworkChannels();
        }
        return network.open(master, security);
    }

    @Override
    public synchronized void close() {
        closed = true;
        channels.values().forEach(ManagedChannel::shutdownNow);
        try {
            for (ManagedChannel channel : channels.values()) {
                channel.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
            if (network != null) {
                network.stop(CLOSE_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
