package dev.jangada.engine.task;

/** Receives the progress of a task. It is called often, from the task's thread. */
@FunctionalInterface
public interface ProgressSink {

    /** Ignores progress. */
    ProgressSink NONE = fraction -> {};

    /** Reports the completed fraction of the task, from 0 to 1. It never decreases. */
    void progress(double fraction);
}
