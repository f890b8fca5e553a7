package dev.jangada.core.state;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.Limits;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.lifecycle.Transitions;
import dev.jangada.core.lifecycle.WorkerState;

/** Applies the events about workers, for {@link EventApplier}. */
record WorkerApplier(ClusterState cluster, TransitionListener watcher) {
    void registered(Event.WorkerRegistered event, EntryPosition now) {
        Worker worker = cluster.workerOrNull(event.worker().worker());
        if (worker == null) {
            cluster.add(new Worker(event.worker(), event.incarnation(), event.profile(), now.timeMillis()));
            return;
        }
        StateLookup.require(event.worker().epoch() > worker.ref().epoch(), worker, "gets epoch " + event.worker());
        worker.register(event.worker(), event.incarnation(), event.profile());
        move(worker, WorkerState.ACTIVE, "", now);
    }

    void resumed(Worker worker, EntryPosition now) {
        StateLookup.require(worker.isTrusted() || worker.isDrained(), worker, "is resumed in an epoch that is void");
        move(worker, WorkerState.ACTIVE, "", now);
    }

    void retired(Worker worker, EntryPosition now) {
        move(worker, WorkerState.GONE, worker.reason(), now);
    }

    void forgotten(Worker worker) {
        StateLookup.require(!worker.isTrusted(), worker, "is forgotten while it is trusted");
        cluster.forget(worker);
    }

    void move(Worker worker, WorkerState to, String why, EntryPosition now) {
        watcher.onTransition(Transitions.WORKER.edge(worker.state(), to, worker));
        worker.transitionTo(to, Limits.truncate(why, Limits.REASON_LENGTH), now);
    }
}
