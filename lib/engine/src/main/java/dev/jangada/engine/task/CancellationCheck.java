package dev.jangada.engine.task;

/** Tells a running task whether it has been cancelled. It is called often and must be as cheap as a volatile read. */
@FunctionalInterface
public interface CancellationCheck {

    /** Never cancels. */
    CancellationCheck NEVER = () -> {};

    /** Throws if the attempt has been cancelled. */
    void check() throws TaskCancelledException;

    /** Like {@link #check()}, for a task that has emitted pairs of the given size so far. */
    default void check(long emittedBytes) throws TaskCancelledException {
        check();
    }
}
