package dev.jangada.core.cause;

import dev.jangada.core.Limits;
import dev.jangada.core.WorkerId;

/** Why an unfinished attempt was given back, so that its task can run elsewhere. */
public sealed interface ReleaseReason {

    /** Its worker gave it back, with this explanation. */
    record ByWorker(String message) implements ReleaseReason {
        public ByWorker {
            message = Limits.truncate(message, Limits.REASON_LENGTH);
        }
    }

    /** The leader took it from a worker that gets no tasks. */
    record WorkerUnavailable(WorkerId worker, Unavailability unavailability) implements ReleaseReason {}

    /** The leader took it from a worker that gets no tasks of its job. */
    record WorkerUnsuitable(WorkerId worker, Unsuitability unsuitability) implements ReleaseReason {}

    /** The leader restarted it, because its input would have to cross a slow link. */
    record InputBehindSlowLink() implements ReleaseReason {}
}
