package dev.jangada.chaos.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.nio.AbstractNioChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * Forwards one direction of one connection according to its {@link LinkRule}. It runs on the event loop that both
 * channels share.
 */
final class Forwarder extends ChannelInboundHandlerAdapter {
    private static final int MAX_BYTES_IN_FLIGHT = 1 << 20;

    private final LazyLink link;
    private final LinkRules rules;
    private final Channel from;
    private final Channel to;
    private long lastDueNanos = System.nanoTime();
    private int bytesInFlight;
    private boolean hasLost;

    Forwarder(LazyLink link, LinkRules rules, Channel from, Channel to) {
        this.link = link;
        this.rules = rules;
        this.from = from;
        this.to = to;
    }

    /** Identifies the link. It may be called from any thread, so that the lookup does not block the event loop. */
    void identify() {
        var unused = link.get();
    }

    /** Applies the link's current rule. */
    void applyRule() {
        LinkRule rule = rules.of(link);
        boolean isSpoiled = hasLost && rule.kind() != LinkRule.Kind.SWALLOW;
        if (rule.kind() == LinkRule.Kind.RESET || isSpoiled) {
            reset(from);
            reset(to);
            return;
        }
        boolean reads = rule.kind() == LinkRule.Kind.SWALLOW
                || (rule.kind() == LinkRule.Kind.PASS && bytesInFlight < MAX_BYTES_IN_FLIGHT && to.isWritable());
        if (from.config().isAutoRead() != reads) {
            from.config().setAutoRead(reads);
        }
    }

    /** Held bytes are not read, so they are in the socket's buffer. This may be called from any thread. */
    boolean isHoldingBytes() {
        try {
            SocketChannel socket =
                    (SocketChannel) ((AbstractNioChannel) from).unsafe().ch();
            return rules.of(link).kind() == LinkRule.Kind.HOLD
                    && socket.socket().getInputStream().available() > 0;
        } catch (IOException e) {
            return false; // The connection is closed.
        }
    }

    /** Closes a connection with a TCP reset. */
    static void reset(Channel channel) {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            var unused = channel.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        LinkRule rule = rules.of(link);
        if (rule.kind() == LinkRule.Kind.SWALLOW) {
            hasLost = true;
            bytes.release();
            return;
        }
        long now = System.nanoTime();
        if (rule.passesAtOnce() && bytesInFlight == 0) {
            var unused = to.writeAndFlush(bytes);
            applyRule();
            return;
        }
        int length = bytes.readableBytes();
        long start = Math.max(now, lastDueNanos - rule.delay().toNanos());
        long transfer = rule.bytesPerSecond() == 0 ? 0 : TimeUnit.SECONDS.toNanos(length) / rule.bytesPerSecond();
        lastDueNanos = Math.max(lastDueNanos, start + transfer + rule.delay().toNanos());
        bytesInFlight += length;
        var unused = to.eventLoop().schedule(() -> arrive(bytes, length), lastDueNanos - now, TimeUnit.NANOSECONDS);
        applyRule();
    }

    private void arrive(ByteBuf bytes, int length) {
        bytesInFlight -= length;
        var unused = to.writeAndFlush(bytes);
        applyRule();
    }

    /** Closes the receiving side once all bytes in flight have been delivered. */
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (rules.of(link).kind() == LinkRule.Kind.SWALLOW) {
            hasLost = true; // Discard the close too. The other side stays half-open until the rule ends.
            return;
        }
        long wait = Math.max(0, lastDueNanos - System.nanoTime());
        var unused = to.eventLoop().schedule(this::end, wait, TimeUnit.NANOSECONDS);
    }

    private void end() {
        var unused = to.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        reset(from);
        if (rules.of(link).kind() == LinkRule.Kind.SWALLOW) {
            hasLost = true;
        } else {
            reset(to);
        }
    }
}
