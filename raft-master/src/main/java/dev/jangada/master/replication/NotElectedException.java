package dev.jangada.master.replication;

/** Thrown when a transfer of leadership began an election, and another master won it. A retry may succeed. */
public final class NotElectedException extends Exception {
    public NotElectedException(String master) {
        super("master " + master + " was not elected");
    }
}
