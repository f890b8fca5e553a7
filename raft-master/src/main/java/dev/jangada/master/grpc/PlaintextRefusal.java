package dev.jangada.master.grpc;

import dev.jangada.protocol.Transport;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Tells a plaintext client that the port requires TLS, and discards its input.
 *
 * <p>The client's first call gets a gRPC status, which every client version displays. A GOAWAY frame would only make it
 * reconnect. The connection is closed by the handshake timeout at the latest.
 */
final class PlaintextRefusal extends ByteToMessageDecoder {
    /** See RFC 9113, sections 3.4 and 4.1. */
    private static final int PREFACE_BYTES = 24;

    private static final int FRAME_HEADER_BYTES = 9;
    private static final int FRAME_BYTES_MAX = 16_384;

    private final Http2FrameWriter frames = new DefaultHttp2FrameWriter();
    private boolean hasGreeted;
    private boolean hasAnswered;

    /** Returns an HTTP response for a browser or {@code curl}. */
    static ByteBuf http(int status, String message) {
        return Unpooled.copiedBuffer(
                "HTTP/1.0 " + status + " Refused\r\n\r\n" + message + "\n", StandardCharsets.UTF_8);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> nothing) {
        int at = in.readerIndex();
        if (hasAnswered) {
            in.skipBytes(in.readableBytes());
        } else if (!hasGreeted && in.readableBytes() >= PREFACE_BYTES) {
            hasGreeted = true;
            if (in.readCharSequence(PREFACE_BYTES, StandardCharsets.US_ASCII)
                    .toString()
                    .startsWith("PRI ")) {
                var unused = frames.writeSettings(context, new Http2Settings(), context.newPromise());
            } else {
                end(context, context.write(http(400, Transport.WANTS_TLS)));
            }
        } else if (hasGreeted && in.readableBytes() >= FRAME_HEADER_BYTES) {
            int length = in.getUnsignedMedium(at);
            if (in.getByte(at + 3) == Http2FrameTypes.HEADERS || length > FRAME_BYTES_MAX) {
                Http2Headers status = new DefaultHttp2Headers()
                        .status("200")
                        .add("content-type", "application/grpc")
                        .addInt("grpc-status", Status.Code.UNAUTHENTICATED.value())
                        .add("grpc-message", Transport.WANTS_TLS);
                end(context, frames.writeHeaders(context, in.getInt(at + 5), status, 0, true, context.newPromise()));
            } else if (in.readableBytes() >= FRAME_HEADER_BYTES + length) {
                in.skipBytes(FRAME_HEADER_BYTES + length);
            }
        }
        context.flush();
    }

    /** Closes only the output side, because a TCP reset could overtake the message. */
    private void end(ChannelHandlerContext context, ChannelFuture answer) {
        hasAnswered = true;
        answer.addListener(written -> {
            var unused = ((DuplexChannel) context.channel()).shutdownOutput();
        });
    }
}
