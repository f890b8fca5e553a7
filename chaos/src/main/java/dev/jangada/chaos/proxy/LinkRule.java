package dev.jangada.chaos.proxy;

import java.time.Duration;

/**
 * Specifies how a proxy treats the bytes on a {@link Link}.
 *
 * @param kind whether the bytes are forwarded
 * @param delay the added latency
 * @param bytesPerSecond the bandwidth of each connection; 0 for no limit
 */
public record LinkRule(Kind kind, Duration delay, long bytesPerSecond) {
    /** The basic treatment of the bytes. */
    public enum Kind {
        /** Bytes are forwarded. */
        PASS,
        /** Bytes are held until the rule ends, as when a firewall drops packets and TCP retransmits them. */
        HOLD,
        /**
         * Bytes are discarded, and so is the closing of a connection. The connection looks open even if the sender has
         * died. It is reset when the rule ends.
         */
        SWALLOW,
        /** Existing connections are reset, and new ones are refused. */
        RESET
    }

    /** Forwards all bytes without delay. */
    public static final LinkRule PASS = new LinkRule(Kind.PASS, Duration.ZERO, 0);

    /** Holds all bytes. */
    public static final LinkRule HOLD = new LinkRule(Kind.HOLD, Duration.ZERO, 0);

    /** Discards all bytes. */
    public static final LinkRule SWALLOW = new LinkRule(Kind.SWALLOW, Duration.ZERO, 0);

    /** Resets all connections. */
    public static final LinkRule RESET = new LinkRule(Kind.RESET, Duration.ZERO, 0);

    /** Returns a rule that adds latency. */
    public static LinkRule delayed(Duration by) {
        return new LinkRule(Kind.PASS, by, 0);
    }

    /** Returns a rule that limits the bandwidth. */
    public static LinkRule throttled(long bytesPerSecond) {
        return new LinkRule(Kind.PASS, Duration.ZERO, bytesPerSecond);
    }

    boolean passesAtOnce() {
        return kind == Kind.PASS && delay.isZero() && bytesPerSecond == 0;
    }
}
