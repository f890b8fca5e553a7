package dev.jangada.master.grpc;

import dev.jangada.protocol.ConnectionCounter;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Accepts the connections of the API port: within their bounds, and with a sentence for who comes without TLS where that is wanted. */
final class ApiListener extends NioServerSocketChannel {
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;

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
                socket.write(goAway(refusal.get()).nioBuffer());
            } catch (IOException e) {
                // it has gone already
            }
            return 0;
        }
        NioSocketChannel connection = new NioSocketChannel(this, socket);
        connection.pipeline().addFirst(new Greeting(from));
        accepted.add(connection);
        return 1;
    }

    /** The first and the last frame of HTTP/2 (RFC 9113, 6.5 and 6.8): clients of gRPC show the text. */
    private static ByteBuf goAway(String sentence) {
        byte[] text = sentence.getBytes(StandardCharsets.UTF_8);
        return Unpooled.buffer()
                .writeMedium(0)
                .writeByte(SETTINGS)
                .writeZero(5)
                .writeMedium(8 + text.length)
                .writeByte(GOAWAY)
                .writeZero(5 + 8)
                .writeBytes(text);
    }

    /** Looks at the first byte of a connection, and counts its end. */
    private final class Greeting extends ChannelInboundHandlerAdapter {
        private final InetAddress from;
        private boolean isPassed = !wantsTls;
        private boolean isRefused;

        Greeting(InetAddress from) {
            this.from = from;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            isPassed = isPassed || (!isRefused && bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE);
            if (isPassed) {
                context.fireChannelRead(bytes);
                return;
            }
            bytes.release();
            if (!isRefused) { // closed a little later: a reset could overtake the sentence
                isRefused = true;
                refusals.refused("unauthenticated", from.getHostAddress() + " came to the API port without TLS");
                var unused = context.writeAndFlush(goAway(Transport.WANTS_TLS));
                var unusedEnd = context.executor()
                        .schedule(
                                () -> {
                                    var unusedClose = context.close();
                                },
                                1,
                                TimeUnit.SECONDS);
            }
        }

        @Override
        public void channelUnregistered(ChannelHandlerContext context) {
            connections.closed(from);
            context.fireChannelUnregistered();
        }
    }
}
