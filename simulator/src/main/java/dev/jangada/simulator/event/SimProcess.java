package dev.jangada.simulator.event;

import java.util.ArrayDeque;
import java.util.List;

/** A process: it can be stopped and go on (SIGSTOP), or die and come back with nothing in its memory (SIGKILL). */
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

    /** Its place in the network. */
    public final int node() {
        return node;
    }

    /** Counts its processes; what was meant for an earlier one does not reach a later one. */
    public final long generation() {
        return generation;
    }

    public final boolean isAlive() {
        return isAlive;
    }

    public final boolean isPaused() {
        return pauses > 0 || isFrozen;
    }

    /** Stops this process, and every later one on its host, for good. */
    public final void freeze() {
        isFrozen = true;
        markPermanentlyDown();
    }

    /** Declares that the host never takes part again, so that no check waits for it. */
    public final void markPermanentlyDown() {
        isPermanentlyDown = true;
    }

    public final boolean isPermanentlyDown() {
        return isPermanentlyDown;
    }

    /** What comes while it is paused. */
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
