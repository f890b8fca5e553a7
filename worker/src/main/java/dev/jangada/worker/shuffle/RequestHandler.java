package dev.jangada.worker.shuffle;

import dev.jangada.protocol.v1.FetchAnswer;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.worker.attempt.Outcomes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.stream.ChunkedNioFile;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of one data port connection in order, as fast as the client reads. Large unencrypted segments
 * are sent with zero-copy transfers, and only a few files are open at a time. Used only by the connection's event loop.
 */
final class RequestHandler extends SimpleChannelInboundHandler<FetchRequest> {

    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

    /** Twice the number of requests that a client pipelines. */
    private static final int MAX_WAITING = 2 * ShuffleClient.REQUESTS_AHEAD;

    private static final int MAX_CONCURRENT_RESPONSES = 8;

    /** Up to this size, the data is copied into one buffer with its header. */
    private static final int SMALL_BYTES = 64 << 10;

    private final ShuffleService service;
    private final Deque<FetchRequest> waiting = new ArrayDeque<>();
    private int answering;

    RequestHandler(ShuffleService service) {
        this.service = service;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FetchRequest request) throws FetchException {
        if (waiting.size() == MAX_WAITING) {
            throw FetchException.broken("more than " + MAX_WAITING + " segments are asked for at once", null);
        }
        if (service.guard().awaitsRevocations() && !request.getProbe()) {
            // A refusal would make the reader report the output as lost. After a broken connection it tries again.
            throw FetchException.broken("no leader has welcomed this worker yet", null);
        }
        waiting.add(request);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        answer(context);
    }

    private void answer(ChannelHandlerContext context) {
        while (answering < MAX_CONCURRENT_RESPONSES && !waiting.isEmpty()) {
            answering++;
            write(context, waiting.remove()).addListener(written -> {
                answering--;
                if (written.isSuccess()) {
                    answer(context);
                } else {
                    leave(context);
                }
            });
        }
        context.flush();
    }

    private ChannelFuture write(ChannelHandlerContext context, FetchRequest request) {
        if (request.getProbe()) {
            // A probe needs no job certificate, because it reveals nothing about any job.
            return context.write(Unpooled.wrappedBuffer(FrameHeader.frame(FetchAnswer.newBuilder()
                    .setRefusal(service.probeRefusal(request))
                    .build())));
        }
        try {
            service.guard().admit(context.channel(), request.getMap().getJob());
            ShuffleService.Found found = service.find(request);
            service.served(found.length());
            byte[] header = FrameHeader.frame(
                    FetchAnswer.newBuilder().setTotalBytes(found.total()).build());
            if (found.length() <= SMALL_BYTES) {
                return context.write(copy(context, header, found));
            }
            // Write the header separately to avoid copying the file. If this write fails, so does the next.
            ChannelFuture unused = context.write(Unpooled.wrappedBuffer(header));
            return context.write(
                    service.guard().encrypts()
                            ? new SegmentChunks(
                                    found, context.channel(), request.getMap().getJob())
                            : new DefaultFileRegion(found.file(), found.position(), found.length()));
        } catch (IOException e) {
            String reason = e instanceof FetchException ? String.valueOf(e.getMessage()) : e.toString();
            return context.write(Unpooled.wrappedBuffer(FrameHeader.frame(FetchAnswer.newBuilder()
                    .setRefusal(Outcomes.head(reason, Outcomes.REASON_LENGTH))
                    .build())));
        }
    }

    private static ByteBuf copy(ChannelHandlerContext context, byte[] header, ShuffleService.Found found)
            throws IOException {
        int length = (int) found.length();
        ByteBuf answer = context.alloc().ioBuffer(header.length + length).writeBytes(header);
        try (FileChannel file = found.file()) {
            for (int copied = 0; copied < length; copied = answer.readableBytes() - header.length) {
                if (answer.writeBytes(file, found.position() + copied, length - copied) < 0) {
                    throw FetchException.gone("the run file became shorter while it was read", null);
                }
            }
            return answer;
        } catch (IOException e) {
            answer.release();
            throw e;
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.clear();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            leave(context);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("the connection of {} ends: {}", context.channel().remoteAddress(), cause.toString());
        leave(context);
    }

    private static void leave(ChannelHandlerContext context) {
        ChannelFuture unused = context.close();
    }

    /**
     * Reads a segment in chunks for TLS. Fails if the file has been truncated, where Netty would wait for more data,
     * and once the reader has lost its access.
     */
    private final class SegmentChunks extends ChunkedNioFile {
        private final Channel connection;
        private final String step;

        SegmentChunks(ShuffleService.Found found, Channel connection, String step) throws IOException {
            super(found.file(), found.position(), found.length(), SMALL_BYTES);
            this.connection = connection;
            this.step = step;
        }

        @Override
        public @Nullable ByteBuf readChunk(ByteBufAllocator allocator) throws Exception {
            service.guard().admit(connection, step);
            ByteBuf chunk = super.readChunk(allocator);
            if (chunk != null && !chunk.isReadable()) {
                chunk.release();
                throw FetchException.gone("the run file became shorter while it was read", null);
            }
            return chunk;
        }
    }
}
