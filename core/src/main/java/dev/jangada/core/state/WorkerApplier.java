package dev.jangada.core.state;

import dev.jangada.core.EntryPosition;

/** Applies the events about workers, for {@link EventApplier}. */
record WorkerApplier(ClusterState cluster, TransitionWatcher watcher) {
    void registered(Event.WorkerRegistered event, EntryPosition now) {
        Worker worker = cluster.workerOrNull(event.worker().worker());
        if (worker == null) {
            cluster.add(new Worker(event.worker(), event.incarnation(), event.profile(), now.timeMillis()));
            return;
        }
        Existing.require(event.worker().epoch() > worker.ref().epoch(), worker, "gets epoch " + event.worker());
        worker.register(event.worker(), event.incarnation(), event.profile());
        move(worker, WorkerState.ACTIVE, "", now);
    }

    void resumed(Worker worker, EntryPosition now) {
        Existing.require(worker.isTrusted() || worker.isDrained(), worker, "is resumed in an epoch that is void");
        move(worker, WorkerState.ACTIVE, "", now);
    }

    void retired(Worker worker, EntryPosition now) {
        move(worker, WorkerState.GONE, worker.reason(), now);
    }

    void forgotten(Worker worker) {
        Existing.require(!worker.isTrusted(), worker, "is forgotten while it is trusted");
        cluster.forget(worker);
    }

    void move(Worker worker, WorkerState to, String why, EntryPosition now) {
        watcher.taken(Transitions.WORKER.edge(worker.state(), to, worker));
        worker.move(to, Limits.cut(why, Limits.REASON_LENGTH), now);
    }
}
