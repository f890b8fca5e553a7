package dev.jangada.master.grpc;

import dev.jangada.protocol.ConnectionCounter;
import dev.jangada.protocol.HandshakeTimeouts;
import dev.jangada.protocol.RefusalCounter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;

/**
 * Accepts connections on the API port. It enforces the connection limits, and sends an explanation to clients that
 * connect without TLS when TLS is required.
 */
final class ApiListener extends NioServerSocketChannel {
    private static final int TLS_HANDSHAKE = 0x16;

    private final ConnectionCounter connections;
    private final RefusalCounter refusals;
    private final boolean wantsTls;

    ApiListener(RefusalCounter refusals, boolean wantsTls) {
        this.connections = new ConnectionCounter("API", refusals);
        this.refusals = refusals;
        this.wantsTls = wantsTls;
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
        SocketChannel socket = javaChannel().accept();
        if (socket == null) {
            return 0;
        }
        InetAddress from = socket.socket().getInetAddress();
        Optional<String> refusal = connections.opened(from);
        if (refusal.isPresent()) {
            try (socket) {
                socket.write(PlaintextRefusal.http(503, refusal.get()).nioBuffer());
            } catch (IOException e) {
                // The client has already disconnected.
            }
            return 0;
        }
        NioSocketChannel connection = new NioSocketChannel(this, socket);
        connection.pipeline().addFirst(new HandshakeTimeouts(), new ProtocolDetector(from));
        accepted.add(connection);
        return 1;
    }

    /** Detects plaintext clients by the first byte, and releases the connection's count when it closes. */
    private final class ProtocolDetector extends ChannelInboundHandlerAdapter {
        private final InetAddress from;
        private boolean isPassed = !wantsTls;

        ProtocolDetector(InetAddress from) {
            this.from = from;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (!isPassed && bytes.getByte(bytes.readerIndex()) != TLS_HANDSHAKE) {
                refusals.refused("unauthenticated", from.getHostAddress() + " connected to the API port without TLS");
                context.pipeline().addAfter(context.name(), null, new PlaintextRefusal());
            }
            isPassed = true;
            context.fireChannelRead(bytes);
        }

        @Override
        public void channelUnregistered(ChannelHandlerContext context) {
            connections.closed(from);
            context.fireChannelUnregistered();
        }
    }
}
