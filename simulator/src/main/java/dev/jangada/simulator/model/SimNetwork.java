package dev.jangada.simulator.model;

import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import dev.jangada.simulator.schedule.RandomFault;

/**
 * Simulates reachability and delay between nodes. The nodes are the masters, then the workers, then one node for all
 * clients. A cut affects one direction, and cuts are counted so that faults can overlap.
 */
public final class SimNetwork {
    private static final long MIN_DELAY = 100;
    private static final long MAX_DELAY = 900;
    private static final int SLOW_FACTOR = 100;

    private final EventQueue events;
    private final SeededRandom random;
    private final int[][] cuts;
    private final long[][] sent;

    public SimNetwork(int nodes, EventQueue events, SeededRandom random) {
        this.events = events;
        this.random = random;
        this.cuts = new int[nodes][nodes];
        this.sent = new long[nodes][nodes];
    }

    public int nodes() {
        return cuts.length;
    }

    /** Cuts or restores one direction of a link. */
    public void cut(int from, int to, boolean isCut) {
        if (from != to) {
            cuts[from][to] += isCut ? 1 : -1;
        }
    }

    /** Returns whether messages from {@code from} currently reach {@code to}. */
    public boolean reaches(int from, int to) {
        return cuts[from][to] == 0;
    }

    /** Returns whether the link works in both directions. */
    public boolean isConnected(int one, int other) {
        return reaches(one, other) && reaches(other, one);
    }

    /** Returns the next message number on a link. It identifies the message in random decisions. */
    public long next(int from, int to) {
        return sent[from][to]++;
    }

    /** Returns the delay of message {@code number}, in microseconds. */
    public long delay(int from, int to, long number) {
        return random.between(MIN_DELAY, MAX_DELAY, link(from, to), number);
    }

    public static long link(int from, int to) {
        return 1_000L * from + to;
    }

    /** Sends a datagram between masters. It may be lost, reordered or duplicated. */
    public void datagram(int from, SimProcess to, String what, Runnable deliver) {
        long link = link(from, to.node());
        long number = next(from, to.node());
        if (!reaches(from, to.node()) || random.occurs(RandomFault.DROP_RAFT, link, number, 0)) {
            return;
        }
        long delay = delay(from, to.node(), number);
        if (random.occurs(RandomFault.DELAY_RAFT, link, number, 0)) {
            delay *= SLOW_FACTOR;
        }
        events.schedule(delay, to, what, deliver);
        if (random.occurs(RandomFault.DUPLICATE_RAFT, link, number, 0)) {
            events.schedule(delay + delay(to.node(), from, number), to, what, deliver);
        }
    }

    /** Returns the delay of a stream message, in microseconds. */
    public long streamDelay(int from, int to, long number) {
        long delay = delay(from, to, number);
        return random.occurs(RandomFault.DELAY_STREAM, link(from, to), number, 0) ? delay * SLOW_FACTOR : delay;
    }
}
