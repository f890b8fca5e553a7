package dev.jangada.worker.session;

import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;

/**
 * The masters have permanently refused this worker, because it belongs to another cluster or another process has taken
 * over its id. The message is shown to the user and includes the remedy.
 */
public final class WorkerRefusedException extends Exception {

    private WorkerRefusedException(String message) {
        super(message);
    }

    static WorkerRefusedException of(String worker, ErrorDetail reason) {
        return new WorkerRefusedException(
                reason.getCode() == ErrorCode.SUPERSEDED
                        ? "Another process runs as worker " + worker + ": stop that one, or give this one another id."
                        : "Worker " + worker + " cannot join these masters: " + reason.getMessage()
                                + "; check the addresses of the masters, or give the worker a new directory.");
    }
}
