package dev.jangada.core.policy.link;

import dev.jangada.core.WorkerId;
import dev.jangada.core.state.Worker;
import java.util.Optional;

/**
 * A port that workers must be able to reach.
 *
 * @param id the id of the worker or master
 * @param address host:port
 */
public record Endpoint(Kind kind, String id, String address) {
    /** The kind of process that listens at an endpoint. */
    public enum Kind {
        /** The data port of a worker. */
        WORKER,
        /** The API port of a master. */
        MASTER
    }

    /** Returns the data port of {@code worker}. */
    public static Endpoint of(Worker worker) {
        return new Endpoint(Kind.WORKER, worker.id().value(), worker.profile().address());
    }

    /** Returns the worker that listens here, or empty for a master. */
    public Optional<WorkerId> worker() {
        return kind == Kind.WORKER ? Optional.of(new WorkerId(id)) : Optional.empty();
    }
}
