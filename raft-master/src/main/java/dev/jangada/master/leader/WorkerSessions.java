package dev.jangada.master.leader;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.leader.message.MapOutputLists;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The worker sessions of one term, indexed by stream and, after registration, by worker. Owned by the leader loop. */
final class WorkerSessions {
    private final WorkerSession.LeaderIdentity terms;
    private final ReplicatedCore core;
    private final PendingCommands pendingCommands;
    private final Map<WorkerChannel, WorkerSession> byChannel = new LinkedHashMap<>();
    private final Map<WorkerId, WorkerSession> byWorker = new HashMap<>();
    private final SendBudget budget = new SendBudget();

    /** The sessions that may need directives, the longest waiting first. A round visits no others. */
    private final Set<WorkerSession> changed = new LinkedHashSet<>();

    WorkerSessions(WorkerSession.LeaderIdentity terms, ReplicatedCore core, PendingCommands pendingCommands) {
        this.terms = terms;
        this.core = core;
        this.pendingCommands = pendingCommands;
    }

    /** Adds the session for a Hello, which is either the first on its stream or follows a fence. */
    void add(WorkerSession session) {
        byChannel.put(session.channel(), session);
    }

    /** Returns the session on a stream. */
    Optional<WorkerSession> on(WorkerChannel channel) {
        return Optional.ofNullable(byChannel.get(channel));
    }

    /** Returns the session of a worker if it is registered with this epoch. */
    Optional<WorkerSession> of(WorkerRef worker) {
        return of(worker.worker()).filter(session -> session.is(worker));
    }

    /** Returns the session of a registered worker. */
    Optional<WorkerSession> of(WorkerId worker) {
        return Optional.ofNullable(byWorker.get(worker));
    }

    /** Returns the sessions of all registered workers. */
    Collection<WorkerSession> registered() {
        return byWorker.values();
    }

    /** Returns the registered workers. */
    Collection<WorkerId> workers() {
        return byWorker.keySet();
    }

    /** Records that a session may need directives. */
    void changed(WorkerSession session) {
        changed.add(session);
    }

    /** Returns the workers that wait for the answer to their Hello. They send nothing meanwhile. */
    List<WorkerId> registering() {
        return byChannel.values().stream()
                .filter(WorkerSession::isAwaitingWelcome)
                .map(WorkerSession::worker)
                .toList();
    }

    /** Returns the workers with an open stream, including those whose registration is not committed yet. */
    Set<WorkerId> connected() {
        return byChannel.values().stream().map(WorkerSession::worker).collect(Collectors.toSet());
    }

    /**
     * Records the registration of the session's worker, and closes that worker's previous session.
     *
     * <p>The session of another process is refused, which tells that process to stop. If its stream were only closed,
     * it would reconnect and fence the new process, and the two would keep fencing each other.
     */
    void registered(WorkerSession session, WorkerRef worker) {
        WorkerSession before = byWorker.put(worker.worker(), session);
        if (before != null && before.channel() != session.channel()) {
            byChannel.remove(before.channel());
            if (before.incarnation().equals(session.incarnation())) {
                before.channel().end();
            } else {
                before.channel()
                        .refuse(Errors.detail(
                                ErrorCode.SUPERSEDED,
                                "another process has registered as worker " + worker.worker()
                                        + ": stop this one, or give it another id"));
            }
        }
        session.registered(worker, terms.term());
        // Both directions, because a reader may have been without a leader when the other worker moved.
        for (WorkerSession other : byWorker.values()) {
            other.learnAddressOf(session);
            session.learnAddressOf(other);
        }
    }

    /** Fences the session with this epoch, if there is one. Its worker must send Hello again. */
    void fence(WorkerRef worker) {
        of(worker).ifPresent(session -> {
            byWorker.remove(worker.worker());
            session.fenced(terms.term());
        });
    }

    /** Removes the session of a closed stream. Returns the worker that became detached, if any. */
    Optional<WorkerId> remove(WorkerChannel channel) {
        WorkerSession session = byChannel.remove(channel);
        return session != null && byWorker.remove(session.worker(), session)
                ? Optional.of(session.worker())
                : Optional.empty();
    }

    /** Marks the sessions that the events of a batch may affect. */
    void markDirty(AffectedEntities touched) {
        if (touched.isResultAwaited) {
            markUploaders();
        }
        if (!touched.fenced.isEmpty() || !touched.retired.isEmpty()) {
            announceDepartures(touched);
        }
        if (touched.haveSuspicionsChanged) {
            byWorker.values().forEach(WorkerSession::markDirty);
        }
        touched.workers.forEach(worker -> of(worker).ifPresent(WorkerSession::markDirty));
        if (touched.known.isEmpty() && touched.mapped.stream().noneMatch(this::hasRunningReduces)) {
            return;
        }
        for (WorkerSession session : byWorker.values()) {
            if (touched.known.stream().anyMatch(session::knows)
                    || touched.mapped.stream().anyMatch(session::reduces)) {
                session.markDirty();
            }
        }
    }

    /** Most maps commit before any reduce runs, and then concern no other worker. */
    private boolean hasRunningReduces(StepId id) {
        return core.read(state -> state.step(id)
                .flatMap(step -> step.stage(TaskKind.REDUCE))
                .filter(reduces -> reduces.totals().live() > 0)
                .isPresent());
    }

    private void announceDepartures(AffectedEntities touched) {
        List<WorkerToken> departed = core.read(state -> Stream.concat(
                        touched.fenced.stream(),
                        touched.retired.stream()
                                .flatMap(id -> state.worker(id).stream())
                                .filter(Worker::isDrained)
                                .map(Worker::ref))
                .sorted()
                .map(IdCodec::encode)
                .toList());
        byWorker.values().forEach(session -> session.departed(departed));
    }

    /** Marks the sessions whose workers have uploads to start, retry or stop. */
    void markUploaders() {
        List<WorkerSession> uploaders = core.read(state -> byWorker.values().stream()
                .filter(session -> state.worker(session.worker())
                        .filter(worker -> session.uploads().hasWork(state, worker))
                        .isPresent())
                .toList());
        uploaders.forEach(WorkerSession::markDirty);
    }

    /** Sends the pending directives to all workers. Returns the sessions whose streams are blocked. */
    List<WorkerSession> sendDirectives(long nowMillis) {
        List<WorkerSession> unreadable = new ArrayList<>();
        changed.removeIf(session -> !session.isDirty() || byWorker.get(session.worker()) != session);
        List<WorkerSession> ready = new ArrayList<>();
        for (WorkerSession session : changed) {
            if (session.channel().isReady()) {
                session.unreadableSince(0);
                ready.add(session);
            } else {
                session.unreadableSince(session.unreadableSince() == 0 ? nowMillis : session.unreadableSince());
                unreadable.add(session);
            }
        }
        if (!ready.isEmpty()) {
            sendDirectives(ready, nowMillis);
        }
        return unreadable;
    }

    /** Serves sessions until the budget is used up. The others stay dirty for a later round. */
    private void sendDirectives(List<WorkerSession> ready, long nowMillis) {
        long available = budget.available(nowMillis);
        List<List<LeaderMessage>> messages = core.read(state -> {
            MapOutputLists outputs = new MapOutputLists(state);
            List<List<LeaderMessage>> built = new ArrayList<>();
            for (long left = available; left > 0 && built.size() < ready.size(); ) {
                WorkerSession session = ready.get(built.size());
                List<LeaderMessage> directives =
                        session.directives(state, outputs, pendingCommands::isEnding, terms, nowMillis);
                left -= budget.charge(session.channel(), directives, nowMillis);
                built.add(directives);
            }
            return built;
        });
        for (int i = 0; i < messages.size(); i++) {
            changed.remove(ready.get(i));
            messages.get(i).forEach(ready.get(i).channel()::send);
        }
    }

    /** Closes all streams. */
    void endAll() {
        byChannel.keySet().forEach(WorkerChannel::end);
        byChannel.clear();
        byWorker.clear();
    }
}
