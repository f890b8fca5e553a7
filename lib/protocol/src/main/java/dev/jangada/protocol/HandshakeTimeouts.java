package dev.jangada.protocol;

import dev.jangada.common.DaemonThreads;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandler;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the fixed times that Netty gives to the TCP and TLS handshakes of a gRPC connection. It must be the first
 * handler of a new channel. Owned by the channel's event loop.
 */
public final class HandshakeTimeouts extends ChannelDuplexHandler {
    /**
     * Runs the slow steps of a client's handshake, which gRPC also keeps off the event loop. There is one at a time for
     * each connection.
     */
    public static final Executor CLIENT_TASKS = Executors.newCachedThreadPool(DaemonThreads.named("tls-handshake"));

    /** Outlives the channels, because a worker opens a new one for each session. */
    private static final ConnectBackoff BACKOFF = new ConnectBackoff();

    @Override
    public void connect(
            ChannelHandlerContext context,
            SocketAddress remote,
            @Nullable SocketAddress local,
            ChannelPromise promise) {
        ConnectBackoff.Turn turn = BACKOFF.next(remote.toString());
        long startNanos = System.nanoTime();
        context.channel().config().setConnectTimeoutMillis((int) ConnectBackoff.FIRST.toMillis() * turn.factor());
        var unused = context.connect(remote, local, promise).addListener(done -> {
            if (done.cause() instanceof ConnectTimeoutException) {
                BACKOFF.expired(turn);
            } else if (done.isSuccess()) {
                BACKOFF.succeeded(turn, Duration.ofNanos(System.nanoTime() - startNanos));
            }
        });
    }

    /**
     * gRPC adds its TLS handler during this event at the latest, and that handler starts a timer of 10 s at once.
     * Nothing has been read yet, so another handler can take over the engine.
     */
    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive();
        ChannelPipeline pipeline = context.pipeline();
        ChannelHandlerContext hasty = pipeline.context(SslHandler.class);
        if (hasty != null) {
            SSLEngine engine = ((SslHandler) hasty.handler()).engine();
            SslHandler patient =
                    engine.getUseClientMode() ? new SslHandler(engine, CLIENT_TASKS) : new SslHandler(engine);
            patient.setHandshakeTimeout(Transport.MAX_SILENCE_SECONDS, TimeUnit.SECONDS);
            EventSink sink = new EventSink();
            pipeline.addAfter(hasty.name(), null, sink).remove(hasty.handler()).replace(sink, null, patient);
        }
        pipeline.remove(this);
    }

    /** Keeps gRPC from hearing that the handshake of the removed handler has failed. */
    private static final class EventSink extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {}
    }
}
