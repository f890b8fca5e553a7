package dev.jangada.master.leader;

import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.LeaderMessage;

/**
 * The leader's side of the stream to one worker process. Only the leader loop calls these methods, and they never
 * block. After {@link #refuse} or {@link #end}, all methods do nothing.
 */
public interface WorkerChannel {
    /**
     * The flow control window for a worker's messages. It is two, so that an unprocessed heartbeat does not delay a
     * report.
     */
    int MESSAGES_AHEAD = 2;

    /** Returns whether a message can be sent now without being buffered. */
    boolean isReady();

    /** Sends one message. */
    void send(LeaderMessage message);

    /** Allows the worker to send one more message. Called after a message has been processed. */
    void receiveNext();

    /** Sends an error and closes the stream. */
    void refuse(ErrorDetail why);

    /** Closes the stream. The worker may reconnect immediately. */
    void end();
}
