package dev.jangada.simulator.event;

import java.util.ArrayDeque;
import java.util.List;

/**
 * A simulated process. It can be paused and resumed, as by SIGSTOP, or killed and restarted without its memory, as by
 * SIGKILL.
 */
public abstract class SimProcess {
    private final int node;
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private long generation;
    private boolean isAlive;
    private int pauses;
    private boolean isFrozen;
    private boolean isPermanentlyDown;

    public SimProcess(int node) {
        this.node = node;
    }

    /** Returns the process's node number in the simulated network. */
    public final int node() {
        return node;
    }

    /** Returns the number of times the process was started. Events for an earlier generation are discarded. */
    public final long generation() {
        return generation;
    }

    public final boolean isAlive() {
        return isAlive;
    }

    public final boolean isPaused() {
        return pauses > 0 || isFrozen;
    }

    /** Pauses this process, and every later one on its host, permanently. */
    public final void freeze() {
        isFrozen = true;
        markPermanentlyDown();
    }

    /** Marks the host as permanently down, so that no check waits for it. */
    public final void markPermanentlyDown() {
        isPermanentlyDown = true;
    }

    public final boolean isPermanentlyDown() {
        return isPermanentlyDown;
    }

    /** Defers an action until the process is resumed. */
    final void hold(Runnable later) {
        held.add(later);
    }

    public final void markStarted() {
        generation++;
        isAlive = true;
    }

    public final void markDead() {
        isAlive = false;
        pauses = 0;
        held.clear();
    }

    public final void pause() {
        pauses++;
    }

    public final void resume() {
        pauses--;
        if (pauses == 0) {
            List<Runnable> all = List.copyOf(held);
            held.clear();
            all.forEach(Runnable::run);
        }
    }
}
