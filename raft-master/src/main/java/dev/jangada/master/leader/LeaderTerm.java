package dev.jangada.master.leader;

import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.policy.QuotaSizing;
import dev.jangada.core.policy.Timekeeper;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.MasterAddress;
import dev.jangada.protocol.v1.Welcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logic of a leader for one term. {@link #take} accepts events from clients, workers and the log. {@link #act} runs
 * the policies, proposes commands in batches, and sends directives to workers.
 *
 * <p>This class has no thread and reads only the clocks that it is given, so the simulator can drive it. Not
 * thread-safe: it is owned by one loop, normally a {@link LeaderSession}.
 */
public final class LeaderTerm {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderTerm.class);

    private final long term;
    private final ReplicatedCore core;
    private final LeaderContext context;
    private final LeaderMeters meters;
    private final LongSupplier clock;
    private final SoftState soft;
    private final Timekeeper timekeeper;
    private final PendingCommands pendingCommands = new PendingCommands();
    private final PlacementScope toPlace = new PlacementScope();
    private final CommandBatcher proposals;
    private final WorkerSessions sessions;
    private final WorkerHealth health;
    private final Scheduler scheduler;
    private final WorkerExits exits;
    private final WorkerReports reports;
    private @Nullable NotLeadingException over;
    private long nextTickMillis;

    /**
     * Starts leading {@code term}.
     *
     * @param outageMillis the time for which the cluster had no leader
     * @param inbox receives the results of batches, on any thread; the owner must pass them to {@link #take}
     */
    public LeaderTerm(
            long term,
            long outageMillis,
            ReplicatedCore core,
            LeaderContext context,
            LeaderMeters meters,
            Consumer<LeaderEvent> inbox) {
        this.term = term;
        this.core = core;
        this.context = context;
        this.meters = meters;
        this.clock = context.clock();
        this.soft = new SoftState(
                clock.getAsLong(),
                context.logClock(),
                core.clocks(),
                context.settings().isSchedulingStopped());
        this.timekeeper = new Timekeeper(context.logClock().getAsLong());
        this.proposals = new CommandBatcher(term, core, pendingCommands, inbox);
        this.sessions = new WorkerSessions(
                new WorkerSession.LeaderIdentity(term, context.clusterId(), context.warehouse()),
                core,
                pendingCommands);
        this.health = new WorkerHealth(term, core, soft, context);
        this.scheduler = new Scheduler(term, context, pendingCommands, soft, sessions, health);
        this.exits = new WorkerExits(term, core, context, soft, sessions, health, scheduler);
        this.reports = new WorkerReports(proposals, pendingCommands, sessions, soft, scheduler, health);
        proposals.add(new Command.BeginTerm(context.self(), outageMillis), CommandBatcher.Callback.NONE);
        propose(core.read(this::maintenanceCommands));
    }

    /** Returns the leader's unreplicated state. */
    public SoftState soft() {
        return soft;
    }

    /** Returns the reason why the term ended, or empty while it is running. */
    public Optional<NotLeadingException> over() {
        return Optional.ofNullable(over);
    }

    /** Returns the milliseconds until {@link #act} is due if no event arrives. Zero or less means now. */
    public long dueInMillis() {
        return proposals.inFlight() == 0 && proposals.waiting() > 0
                ? 0
                : Math.min(nextTickMillis, exits.dueMillis()) - clock.getAsLong();
    }

    /** Processes one event. Call {@link #act} after all available events have been processed. */
    public void take(LeaderEvent event) {
        switch (event) {
            case LeaderEvent.CommandSubmitted it -> commandSubmitted(it);
            case LeaderEvent.HelloReceived it -> helloReceived(it);
            case LeaderEvent.ReportReceived it -> reportReceived(it);
            case LeaderEvent.Writable _ -> writable();
            case LeaderEvent.StreamClosed it -> streamClosed(it);
            case LeaderEvent.BatchApplied it -> batchApplied(it);
            case LeaderEvent.BatchUnknown it -> batchUnknown(it);
            case LeaderEvent.TermEnded it -> termEnded(it);
        }
    }

    /** Runs the policies that are due, proposes queued commands, and sends directives to workers. */
    public void act() {
        long now = clock.getAsLong();
        boolean isTick = now >= nextTickMillis;
        if (isTick) {
            nextTickMillis = now + context.settings().tick().toMillis();
            recordTime();
            // A registration can take longer than a lease to commit, which is not the worker's fault.
            sessions.registering().forEach(worker -> soft.heard(worker, soft.isAttached(worker), now));
            propose(core.read(this::maintenanceCommands));
            propose(core.read(state -> scheduler.atTick(state, now)));
            health.requestProbes(sessions.registered(), now);
            sessions.markUploaders();
            toPlace.addAll();
        }
        if (isTick || now >= exits.dueMillis()) {
            propose(exits.review(now));
        }
        if (!toPlace.isEmpty()) {
            Collection<WorkerId> workers = toPlace.take(sessions.workers());
            List<Command> assignments = core.read(state -> scheduler.place(state, workers));
            if (assignments.size() == Scheduler.MAX_ASSIGNMENTS_PER_ROUND) {
                toPlace.addAll();
            }
            propose(assignments);
        }
        if (isTick && toPlace.isEmpty()) {
            propose(core.read(scheduler::preempt));
        }
        proposals.flush();
        for (WorkerSession blocked : sessions.sendDirectives(now)) {
            if (now - blocked.unreadableSince() > context.settings().lease().toMillis()) {
                LOG.warn("worker={} term={} is not reading its messages; closing its session", blocked.worker(), term);
                drop(blocked.channel());
                blocked.channel().end();
            }
        }
    }

    /**
     * Returns the cluster-wide commands that are due: raising the log format, sizing the memory quota, and starting an
     * incarnation.
     */
    private List<Command> maintenanceCommands(ClusterState state) {
        List<Command> due = new ArrayList<>();
        Optional<Command.RaiseFormat> raise = FormatUpgrade.due(state, core.knownFormats());
        raise.ifPresent(due::add);
        QuotaSizing.due(state, core.knownHeaps()).ifPresent(due::add);
        if (!state.incarnation().isCurrentIn(term)) {
            due.add(new Command.BeginIncarnation(context.incarnation()));
        }
        due.removeIf(pendingCommands::isProposed);
        return due;
    }

    private void recordTime() {
        long now = context.logClock().getAsLong();
        OptionalLong date = core.clocks().agreedDateMillis(core.leadership().masters());
        core.read(state -> timekeeper.due(state, now, date)).ifPresent(time -> propose(List.of(time)));
    }

    private void propose(Iterable<Command> commands) {
        commands.forEach(command -> proposals.add(command, CommandBatcher.Callback.NONE));
    }

    private void drop(WorkerChannel channel) {
        Optional<WorkerSession> closed = sessions.on(channel);
        sessions.remove(channel).ifPresent(worker -> LOG.info("worker={} term={} is detached", worker, term));
        // The grace period for reconnecting starts now, even if the worker disconnected before its Welcome.
        closed.filter(session -> sessions.of(session.worker()).isEmpty())
                .ifPresent(session -> soft.heard(session.worker(), false, graceBegins(session)));
        exits.changed();
    }

    /**
     * A closed stream shortens the lease only if it suggests that the process has ended. It does not if a keep-alive
     * has closed the stream of a silent worker. Nor does it before the first report, because a worker that searches
     * abandons Hellos.
     */
    private long graceBegins(WorkerSession closed) {
        WorkerId worker = closed.worker();
        LeaderSettings settings = context.settings();
        long now = clock.getAsLong();
        return soft.contact(worker)
                .filter(last -> !closed.hasReported() || (last.isAttached() && !health.isRunning(worker)))
                .map(last -> Math.max(
                        now,
                        Math.min(now, last.heardMillis())
                                + settings.lease()
                                        .minus(settings.detachedGrace())
                                        .toMillis()))
                .orElse(now);
    }

    /** Ends the term. All worker streams are closed, and pending commands fail with {@code why}. */
    public void stop(NotLeadingException why) {
        over = why;
        proposals.abandon(why);
        sessions.endAll();
        context.jobs().termOver(Errors.detail(ErrorCode.NOT_LEADER, String.valueOf(why.getMessage())));
    }

    private void fenced(WorkerRef worker) {
        if (sessions.of(worker).isPresent()) {
            soft.detached(worker.worker());
        }
        sessions.fence(worker);
    }

    /** Closes the session of a suspected worker. If the worker is alive, it then registers again. */
    private void suspected(WorkerRef worker) {
        exits.changed();
        if (core.read(
                state -> state.trusted(worker).isEmpty())) { // A restart is suspected and returns in one decision.
            sessions.of(worker).map(WorkerSession::channel).ifPresent(channel -> {
                soft.detached(worker.worker());
                sessions.remove(channel);
                channel.end();
            });
        }
    }

    private void register(WorkerSession session) {
        Command register = session.registration();
        sessions.add(session);
        exits.greeted(session);
        // Record the contact before registering. Otherwise:
        //  1. The previous process of this worker was last heard more than a lease ago.
        //  2. The registration is applied, and the worker has a new epoch.
        //  3. A tick runs before the loop learns of that. It sees the old contact and suspects the new process.
        soft.heard(session.worker(), false, clock.getAsLong());
        proposals.add(register, (decision, applied) -> welcome(session, decision));
    }

    /**
     * Tells a worker its epoch, once the registration is committed. With an earlier Welcome:
     *
     * <ol>
     *   <li>A process gets epoch 4, and the leader fails before the registration commits.
     *   <li>Another process with the same worker id gets epoch 4 from the next leader.
     *   <li>The core cannot tell the reports and outputs of the two processes apart.
     * </ol>
     */
    private void welcome(WorkerSession session, Decision decision) {
        boolean isCurrent =
                sessions.on(session.channel()).filter(known -> known == session).isPresent();
        if (!isCurrent) {
            return; // the stream was closed in the meantime
        }
        if (!(decision.reply() instanceof Reply.WorkerAccepted accepted)) {
            Reply reply = decision.reply();
            session.channel()
                    .refuse(
                            reply instanceof Reply.Refused refused
                                    ? RefusalDetails.detail(refused)
                                    : Errors.detail(
                                            ErrorCode.INTERNAL, "the worker could not be registered: " + reply));
            sessions.remove(session.channel());
            return;
        }
        WorkerRef worker = accepted.worker();
        Leadership group = core.leadership();
        LeaderSettings settings = context.settings();
        Welcome.Builder welcome = Welcome.newBuilder()
                .setClusterId(context.clusterId())
                .setEpoch(worker.epoch())
                .setLeaseMillis((int) settings.lease().toMillis())
                .setHeartbeatMillis((int) settings.heartbeat().toMillis())
                .setDateMillis(core.clocks().agreedDateMillis(group.masters()).orElse(0))
                .setLeaderId(context.self());
        group.masters()
                .forEach(master -> welcome.addMasters(
                        MasterAddress.newBuilder().setId(master.id()).setApiAddress(master.apiAddress())));
        session.channel()
                .send(LeaderMessage.newBuilder()
                        .setTerm(term)
                        .setWelcome(welcome)
                        .putAllRevoked(revokedWorkers())
                        .build());
        sessions.registered(session, worker);
        health.attached(session);
        exits.changed();
        soft.heard(worker.worker(), true, clock.getAsLong());
        soft.protects(worker.worker(), session.protection());
        toPlace.addAll();
        LOG.info(
                "worker={} term={} is attached with {} slots",
                worker,
                term,
                session.profile().slots());
    }

    private void commandSubmitted(LeaderEvent.CommandSubmitted event) {
        proposals.add(event.command(), new CommandBatcher.Callback() {
            @Override
            public void decided(Decision decision, AppliedBatch applied) {
                event.answer().complete(new CommandResult(decision.reply(), applied.term(), applied.index()));
            }

            @Override
            public void unknown(NotLeadingException why) {
                event.answer().completeExceptionally(why);
            }
        });
    }

    private void helloReceived(LeaderEvent.HelloReceived event) {
        scheduler.heardWorker();
        try {
            register(WorkerSession.fromHello(event.channel(), event.hello(), context.logClock(), sessions::changed));
            event.channel().receiveNext();
        } catch (MalformedMessageException e) {
            refuse(event.channel(), e);
        }
    }

    private void reportReceived(LeaderEvent.ReportReceived event) {
        scheduler.heardWorker();
        WorkerSession session = sessions.on(event.channel()).orElse(null);
        if (session == null) {
            return; // the stream is closing
        }
        try {
            if (session.ref().isPresent()) { // otherwise the worker reports again after the Welcome
                WorkerRef worker = session.ref().get();
                soft.heard(worker.worker(), true, clock.getAsLong());
                session.reported();
                reports.take(session, worker, event.report());
                exits.probed(worker.worker(), event.report().getProbeResults());
                if (event.report().getOutcomesCount() > 0) {
                    toPlace.add(worker.worker());
                }
                context.jobs().changed(WorkerReports.jobsInProgress(event.report()), false);
            }
            event.channel().receiveNext();
        } catch (MalformedMessageException e) {
            refuse(event.channel(), e);
        }
    }

    private void refuse(WorkerChannel channel, MalformedMessageException why) {
        drop(channel);
        channel.refuse(Errors.detail(
                ErrorCode.INVALID, why.getMessage() + ": the worker and the master disagree about the protocol"));
    }

    private void writable() {
        // The next round checks all sessions with pending directives.
    }

    private void streamClosed(LeaderEvent.StreamClosed event) {
        drop(event.channel());
    }

    private void batchApplied(LeaderEvent.BatchApplied event) {
        proposals.applied(event.batch(), event.applied(), this::learn);
    }

    private void learn(AppliedBatch applied) {
        AffectedEntities touched = new AffectedEntities();
        for (Decision decision : applied.decisions()) {
            if (decision.reply() instanceof Reply.Refused) {
                toPlace.addAll();
            }
            for (Event fact : decision.events()) {
                touched.add(fact);
                if (!isPlannedWith(fact)) {
                    toPlace.addAll();
                }
                log(fact);
            }
        }
        meters.commands().mark(applied.decisions().size());
        meters.assignments().mark(touched.assigned);
        touched.joined.forEach(scheduler::joined);
        touched.suspected.forEach(this::suspected);
        touched.fenced.forEach(this::fenced);
        sessions.markDirty(touched);
        if (touched.hasRevocation) {
            LeaderMessage news = LeaderMessage.newBuilder()
                    .setTerm(term)
                    .putAllRevoked(revokedWorkers())
                    .build();
            sessions.registered().forEach(session -> session.channel().send(news));
        }
        touched.ended.forEach(soft::ended);
        context.jobs().applied(applied);
        context.jobs().changed(touched.jobs, false);
        context.jobs().changed(touched.moved, true);
    }

    /**
     * Returns whether the last scheduling round already accounted for this event. A slot is reassigned while the
     * commit that frees it is still in flight (see {@link PendingCommands}), so most applied batches need no new
     * round.
     */
    private boolean isPlannedWith(Event fact) {
        return fact instanceof Event.AttemptAssigned
                || fact instanceof Event.AttemptStarted
                || fact instanceof Event.OutputStored
                || fact instanceof Event.AttemptCommitted;
    }

    /** Logs the state changes that matter to an operator. */
    private void log(Event fact) {
        if (fact instanceof Event.FormatRaised raised) {
            LOG.info("term={} all masters support log format {}; it is now in use", term, raised.format());

        } else if (fact instanceof Event.QuotaChanged quota) {
            LOG.info("term={} jobs may use {} MiB of each master's heap", term, quota.bytes() >> 20);
        } else if (fact instanceof Event.UploadFailed failed) {
            LOG.warn("attempt={} term={} could not store its output: {}", failed.output(), term, failed.error());
        } else if (fact instanceof Event.WorkerSuspected suspected) {
            // A restart is routine. It happens whenever an embedded run is resumed.
            boolean isRestart = suspected.reason().kind() == WorkerLoss.Kind.RESTARTED;
            (isRestart ? LOG.atInfo() : LOG.atWarn())
                    .log(
                            "worker={} term={} is suspected: {}",
                            suspected.worker(),
                            term,
                            CauseText.of(suspected.reason()));
        } else if (fact instanceof Event.WorkerReturned returned) {
            LOG.info("worker={} term={} has returned with its outputs", returned.worker(), term);
        } else if (fact instanceof Event.WorkerFenced fenced) {
            LOG.info("worker={} term={} is fenced: {}", fenced.worker(), term, CauseText.of(fenced.reason()));
        }
    }

    private void batchUnknown(LeaderEvent.BatchUnknown event) {
        Throwable cause = event.cause();
        LOG.info("term={} is over: {}", term, cause.getMessage());
        stop(
                cause instanceof NotLeadingException lost
                        ? lost
                        : new NotLeadingException("this master lost its leadership: " + cause.getMessage()));
    }

    private void termEnded(LeaderEvent.TermEnded event) {
        LOG.info("term={} is over: {}", term, event.why());
        stop(new NotLeadingException(event.why()));
    }

    /** Returns the revocations that data ports enforce. */
    private Map<String, Long> revokedWorkers() {
        return core.read(state -> state.revocations().entrySet().stream()
                .filter(each -> !each.getKey().startsWith("user/"))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }
}
