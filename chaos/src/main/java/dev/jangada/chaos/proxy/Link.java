package dev.jangada.chaos.proxy;

/**
 * One direction between two nodes.
 *
 * @param from the sender; {@link #CLIENT} for any process outside the cluster
 * @param to the receiver
 */
public record Link(String from, String to) {
    /** The name for all processes outside the cluster. */
    public static final String CLIENT = "client";

    /** Returns the opposite direction. */
    public Link reversed() {
        return new Link(to, from);
    }

    @Override
    public String toString() {
        return from + " -> " + to;
    }
}
