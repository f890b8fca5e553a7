package dev.jangada.simulator.model;

import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import dev.jangada.simulator.schedule.RandomFault;

/**
 * Simulates the links between processes: reachability and delay. One node a process: masters, then workers, then one
 * for all clients. Cuts are one-way and counted, so that faults may overlap.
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

    /** Cuts or mends one direction of a link. */
    public void cut(int from, int to, boolean isCut) {
        if (from != to) {
            cuts[from][to] += isCut ? 1 : -1;
        }
    }

    /** Whether what {@code from} sends now reaches {@code to}. */
    public boolean reaches(int from, int to) {
        return cuts[from][to] == 0;
    }

    /** Whether both hear each other. */
    public boolean isConnected(int one, int other) {
        return reaches(one, other) && reaches(other, one);
    }

    /** Counts the messages of a link; the count names each in the choices. */
    public long next(int from, int to) {
        return sent[from][to]++;
    }

    /** How long message {@code number} takes on its way. */
    public long delay(int from, int to, long number) {
        return random.between(MIN_DELAY, MAX_DELAY, link(from, to), number);
    }

    public static long link(int from, int to) {
        return 1_000L * from + to;
    }

    /** Sends a datagram between masters: it may be lost, overtaken, or come twice. */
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

    /** How long a message of a stream takes, in µs. */
    public long streamDelay(int from, int to, long number) {
        long delay = delay(from, to, number);
        return random.occurs(RandomFault.DELAY_STREAM, link(from, to), number, 0) ? delay * SLOW_FACTOR : delay;
    }
}
