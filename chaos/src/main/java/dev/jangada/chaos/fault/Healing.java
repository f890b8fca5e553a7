package dev.jangada.chaos.fault;

/** Ends a fault by restarting processes, restoring links or freeing disk space. It does not wait for the recovery. */
@FunctionalInterface
public interface Healing {
    /** The healing of a fault that ends by itself. */
    Healing NONE = () -> {};

    /** Ends the fault. */
    void run() throws Exception;
}
