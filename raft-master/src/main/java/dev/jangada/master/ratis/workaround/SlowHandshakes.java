package dev.jangada.master.ratis.workaround;

import dev.jangada.protocol.ConnectBackoff;
import dev.jangada.protocol.HandshakeTimeouts;
import dev.jangada.protocol.Transport;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.apache.ratis.thirdparty.io.netty.bootstrap.ChannelInitializerExtension;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelConfig;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOutboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPipeline;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPromise;
import org.apache.ratis.thirdparty.io.netty.channel.ConnectTimeoutException;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Lets the TCP and TLS handshakes between masters take as long as a slow network needs. Netty ends them after 30 and 10
 * s, and Ratis gives no access to the channels that it builds. Netty loads this class as a service, and shows it every
 * channel.
 *
 * <p>{@link HandshakeTimeouts} does the same for the API port. They cannot share code, because Ratis has
 * its own copy of Netty.
 */
public final class SlowHandshakes extends ChannelInitializerExtension {
    /** Makes the Netty of Ratis load its extensions. It reads this setting once, when it creates its first channel. */
    public static void allow() {
        System.setProperty("org.apache.ratis.thirdparty.io.netty.bootstrap.extensions", "serviceload");
    }

    @Override
    public void postInitializeClientChannel(Channel channel) {
        channel.pipeline().addFirst(new TcpTimeout(), new TlsTimeout());
    }

    @Override
    public void postInitializeServerChildChannel(Channel channel) {
        channel.pipeline().addFirst(new TlsTimeout());
    }

    /** Starts with Netty's timeout, and backs off. */
    private static final class TcpTimeout extends ChannelOutboundHandlerAdapter {
        private static final ConnectBackoff BACKOFF = new ConnectBackoff();

        @Override
        public void connect(
                ChannelHandlerContext context,
                SocketAddress remote,
                @Nullable SocketAddress local,
                ChannelPromise promise) {
            ConnectBackoff.Turn turn = BACKOFF.next(remote.toString());
            long startNanos = System.nanoTime();
            ChannelConfig config = context.channel().config();
            config.setConnectTimeoutMillis(config.getConnectTimeoutMillis() * turn.factor());
            var unused = context.connect(remote, local, promise).addListener(done -> {
                if (done.cause() instanceof ConnectTimeoutException) {
                    BACKOFF.expired(turn);
                } else if (done.isSuccess()) {
                    BACKOFF.succeeded(turn, Duration.ofNanos(System.nanoTime() - startNanos));
                }
            });
        }
    }

    /** Hands the engine to a handler with a longer timeout, before anything is read. */
    private static final class TlsTimeout extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.fireChannelActive();
            ChannelPipeline pipeline = context.pipeline();
            ChannelHandlerContext hasty = pipeline.context(SslHandler.class);
            if (hasty != null) {
                SSLEngine engine = ((SslHandler) hasty.handler()).engine();
                SslHandler patient = engine.getUseClientMode()
                        ? new SslHandler(engine, HandshakeTimeouts.CLIENT_TASKS)
                        : new SslHandler(engine);
                patient.setHandshakeTimeout(Transport.MAX_SILENCE_SECONDS, TimeUnit.SECONDS);
                EventSink sink = new EventSink();
                pipeline.addAfter(hasty.name(), null, sink)
                        .remove(hasty.handler())
                        .replace(sink, null, patient);
            }
            pipeline.remove(this);
        }
    }

    /** Keeps gRPC from hearing that the handshake of the removed handler has failed. */
    private static final class EventSink extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {}
    }
}
