package dev.jangada.worker.session;

import dev.jangada.protocol.v1.WorkerMessage;

/** One session stream to one master, on a connection of its own. No method blocks. */
public interface MasterStream {

    /** Opens streams. The result of connecting reaches the {@link LeaderConnection} later, as an event. */
    @FunctionalInterface
    interface Network {
        /** Starts to connect to the master at {@code address}, given as {@code host:port}. */
        MasterStream open(String address);
    }

    /** Returns the address that the stream was opened to. */
    String address();

    /** Returns whether the master has accepted the connection and the stream has room for a message. */
    boolean isReady();

    /** Sends a message, or buffers it until the stream is ready. */
    void send(WorkerMessage message);

    /** Closes the stream and its connection. */
    void close();
}
