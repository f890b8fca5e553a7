package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grants;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.policy.Protection;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.codec.RightsCodec;
import dev.jangada.master.leader.message.DirectiveBuilder;
import dev.jangada.master.leader.message.JobMessages;
import dev.jangada.master.leader.message.MapOutputLists;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobVersion;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which attempts, jobs and map outputs one worker process knows about, based on the messages on its current
 * stream. The next directives are the difference between this knowledge and the replicated state. Owned by the leader
 * loop.
 */
final class WorkerSession {
    private final WorkerChannel channel;
    private final Consumer<WorkerSession> onChange;
    private final WorkerId worker;
    private final String incarnation;
    private final WorkerProfile profile;
    private final long reportedEpoch;
    private final List<AttemptId> keptOutputs;
    private final Resources resources;
    private final Protection protection;
    private final Set<AttemptId> given = new LinkedHashSet<>();
    /** The given attempts whose right to commit has been sent on this stream. */
    private final Set<AttemptId> granted = new HashSet<>();

    private final Map<StepId, KnownStep> steps = new HashMap<>();
    private final Set<WorkerToken> located = new HashSet<>();
    private final List<AttemptRef> settled = new ArrayList<>();
    private final List<AttemptRef> settledLosses = new ArrayList<>();
    private final UploadRequests uploads;
    private final DiscardRequests discards = new DiscardRequests();
    private final List<WorkerToken> departed = new ArrayList<>();
    private final boolean hasMoved;
    private final Set<WorkerRef> moved = new LinkedHashSet<>();
    private Optional<WorkerRef> ref = Optional.empty();
    private boolean isAwaitingWelcome = true;
    private boolean isDirty;
    private boolean hasReported;
    private boolean hasAskedForDrain;
    private long unreadableSince;

    /** The information about a step that has been sent to the worker. */
    private static final class KnownStep {
        private boolean isDescribed;
        private boolean hasPlan;
        private int version;

        /** The rights of the job in its description. */
        private Optional<Grants.Rights> rights = Optional.empty();

        /** The number of the job's latest step when this one was described. It differs after a roll forward. */
        private int lastStep;
        /** The suspected workers that its readers know of; null if they may know of any. */
        private @Nullable List<WorkerToken> suspected = List.of();

        /** Whether the worker was assigned a reduce attempt, and so needs changes to the map outputs. */
        private boolean isReduced;

        private long mapOutputs;
    }

    private WorkerSession(WorkerChannel channel, Hello hello, LongSupplier logClock, Consumer<WorkerSession> onChange)
            throws MalformedMessageException {
        this.channel = channel;
        this.onChange = onChange;
        this.uploads = new UploadRequests(logClock);
        this.worker = IdCodec.worker(hello.getWorker());
        this.incarnation = hello.getIncarnation();
        this.profile = Codecs.WORKER.decode(hello.getDetails());
        this.reportedEpoch = hello.getEpoch();
        this.keptOutputs = IdCodec.decode(hello.getKeptOutputsList());
        this.resources = hello.getResources();
        this.hasMoved = hello.getMoved();
        this.protection = switch (hello.getProtection()) {
            case PROTECTION_UNSPECIFIED -> Protection.NONE;
            case PROTECTION_PATHS -> Protection.PATHS;
            case PROTECTION_SANDBOX, UNRECOGNIZED -> Protection.SANDBOX;
        };
        for (AttemptRef held : hello.getHeldList()) {
            given.add(IdCodec.decode(held));
        }
        for (AttemptRef output : hello.getUploadingList()) {
            uploads.adopt(IdCodec.decode(output));
        }
        for (JobVersion known : hello.getKnownJobsList()) {
            KnownStep step = new KnownStep();
            step.isDescribed = true; // the worker may lack the plan, so that is sent again
            step.mapOutputs = known.getMapOutputsVersion();
            step.suspected = null;
            steps.put(IdCodec.step(known.getJob()), step);
        }
        for (AttemptId attempt : given) {
            if (attempt.task().kind() == TaskKind.REDUCE) {
                reduced(attempt.task().step());
            }
        }
    }

    private KnownStep reduced(StepId step) {
        KnownStep known = steps.computeIfAbsent(step, id -> new KnownStep());
        known.isReduced = true;
        return known;
    }

    /** Creates the session for a worker's {@code hello}. It calls {@code onChange} when it may need directives. */
    static WorkerSession fromHello(
            WorkerChannel channel, Hello hello, LongSupplier logClock, Consumer<WorkerSession> onChange)
            throws MalformedMessageException {
        if (hello.getIncarnation().isEmpty()) {
            throw new MalformedMessageException("a worker's Hello names no incarnation");
        }
        return new WorkerSession(channel, hello, logClock, onChange);
    }

    WorkerChannel channel() {
        return channel;
    }

    WorkerId worker() {
        return worker;
    }

    String incarnation() {
        return incarnation;
    }

    void reported() {
        hasReported = true;
    }

    /** Returns whether a report has shown that the worker received its Welcome. */
    boolean hasReported() {
        return hasReported;
    }

    /** Returns the command that registers the worker. */
    Command registration() {
        return new Command.RegisterWorker(
                worker, incarnation, profile, keptOutputs.isEmpty() ? 0 : reportedEpoch, keptOutputs);
    }

    WorkerProfile profile() {
        return profile;
    }

    Protection protection() {
        return protection;
    }

    /** Returns the worker's disk and heap use at the time of its Hello. */
    Resources resources() {
        return resources;
    }

    /** Returns the worker with its epoch. Empty before it is registered and after it is fenced. */
    Optional<WorkerRef> ref() {
        return ref;
    }

    /** Returns whether the registration of the worker has yet to be committed. */
    boolean isAwaitingWelcome() {
        return isAwaitingWelcome;
    }

    /** Returns whether the worker is registered as {@code other}. */
    boolean is(WorkerRef other) {
        return ref.isPresent() && ref.get().equals(other);
    }

    /**
     * Records the registration. If the epoch has changed, stops all attempts that the worker holds.
     *
     * <p>What the worker knew in its old epoch must not count, because it may come from entries that no longer exist:
     *
     * <ol>
     *   <li>The worker holds an attempt and version 9 of a step's map outputs.
     *   <li>A quorum recovery loses the last entries. The state is back at version 7, and does not have the attempt.
     *   <li>The new leader creates an attempt with the same id, and different versions 8 and 9.
     *   <li>The worker seems to have all of them, so it would never receive them.
     * </ol>
     */
    void registered(WorkerRef now, long term) {
        ref = Optional.of(now);
        isAwaitingWelcome = false;
        markDirty();
        if (now.epoch() != reportedEpoch) {
            DirectiveBuilder stops = new DirectiveBuilder(term);
            given.forEach(attempt -> stops.stop(IdCodec.encode(attempt)));
            stops.finish().forEach(channel::send);
            given.clear();
            uploads.clear();
            steps.values().forEach(step -> {
                step.isDescribed = false;
                step.mapOutputs = 0;
            });
        }
    }

    /** Notifies the worker that it was fenced. It must then send Hello again. */
    void fenced(long term) {
        ref = Optional.empty();
        given.clear();
        uploads.clear();
        steps.clear();
        settled.clear();
        settledLosses.clear();
        isDirty = false;
        DirectiveBuilder fence = new DirectiveBuilder(term);
        fence.fenced();
        fence.finish().forEach(channel::send);
    }

    /** Returns whether the worker holds {@code attempt}, according to the messages on this stream. */
    boolean holds(AttemptId attempt) {
        return given.contains(attempt);
    }

    /** Returns whether the worker has state for {@code step}. */
    boolean knows(StepId step) {
        return steps.containsKey(step);
    }

    /** Returns whether the worker reads the map outputs of {@code step}. */
    boolean reduces(StepId step) {
        KnownStep known = steps.get(step);
        return known != null && known.isReduced;
    }

    /** Queues the acknowledgement of an outcome. The worker then drops the attempt and stops resending the outcome. */
    void settle(AttemptId attempt) {
        given.remove(attempt);
        settled.add(IdCodec.encode(attempt));
        markDirty();
    }

    /**
     * Records a request for the right to commit. If the attempt has the right already, the grant is sent again:
     *
     * <ol>
     *   <li>An attempt has the right, and its worker says in Hello that it does not hold the attempt.
     *   <li>The leader sends the assignment and the grant together. The worker ignores a grant that nothing waits for.
     *   <li>The attempt asks for the right. The request does not change the state, so no grant would follow.
     * </ol>
     */
    void requestedCommit(AttemptId attempt) {
        if (granted.remove(attempt)) {
            markDirty();
        }
    }

    /** Queues the acknowledgement of a lost-output report. */
    void settleLoss(AttemptId lost) {
        settledLosses.add(IdCodec.encode(lost));
        markDirty();
    }

    UploadRequests uploads() {
        return uploads;
    }

    /** Sets whether the worker must free disk space, and which files it can delete for that. */
    void freeSpace(ClusterState state, boolean isShortOfSpace, List<AttemptId> spare) {
        uploads.setShortOfSpace(isShortOfSpace);
        if (discards.replace(state, spare)) {
            markDirty();
        }
    }

    /** Queues the news that workers have left, so that readers go to the storage without waiting for them. */
    void departed(List<WorkerToken> workers) {
        if (!steps.isEmpty()) {
            departed.addAll(workers);
            markDirty();
        }
    }

    /** Queues the address of {@code other}, if it has ever changed. This worker may know an older one. */
    void learnAddressOf(WorkerSession other) {
        if (other.hasMoved && other.ref.isPresent()) {
            located.remove(IdCodec.encode(other.ref.get()));
            moved.add(other.ref.get());
            markDirty();
        }
    }

    /** Records a drain request, and returns whether it is the first one on this stream. */
    boolean askForDrain() {
        boolean isFirst = !hasAskedForDrain;
        hasAskedForDrain = true;
        return isFirst;
    }

    /** Marks the session as possibly needing new directives. */
    void markDirty() {
        isDirty = true;
        onChange.accept(this);
    }

    boolean isDirty() {
        return isDirty && ref.isPresent();
    }

    /** Returns since when the stream has been blocked with directives pending, or 0 if it is not blocked. */
    long unreadableSince() {
        return unreadableSince;
    }

    void unreadableSince(long millis) {
        unreadableSince = millis;
    }

    /**
     * Returns the directives that bring the worker up to date with {@code state}, and records them as sent.
     *
     * @param outputs builds the map output lists for the same state
     * @param isDeciding tests whether an attempt has an outcome in flight
     */
    List<LeaderMessage> directives(
            ClusterState state,
            MapOutputLists outputs,
            Predicate<AttemptId> isDeciding,
            LeaderIdentity terms,
            long nowMillis) {
        DirectiveBuilder out = new DirectiveBuilder(terms.term());
        // A drained worker keeps its epoch, and must still delete its files.
        Optional<Worker> me =
                state.worker(worker).filter(known -> is(known.ref()) && (known.isTrusted() || known.isDrained()));
        isDirty = false;
        if (me.isEmpty()) {
            return out.finish(); // the fencing event is about to be processed
        }
        if (me.get().state() == WorkerState.ACTIVE) {
            hasAskedForDrain = false; // a worker that is resumed during shutdown must be drained again
        }
        int liveAndGiven = 0;
        for (Attempt attempt : me.get().live()) {
            AttemptId id = attempt.id();
            if (given.contains(id)) {
                liveAndGiven++;
            } else if (!isDeciding.test(id)) {
                assign(attempt, state, outputs, out, terms);
                liveAndGiven++;
            }
            // The grant comes from the state, not from the worker's request. Otherwise:
            //  1. The leader grants the request at once, and fails before it is committed.
            //  2. The next leader grants the right to another attempt of the same task.
            //  3. Both attempts commit their output.
            if (attempt.holdsCommitRight() && granted.add(id)) {
                out.grantCommit(IdCodec.encode(id));
            }
        }
        if (liveAndGiven < given.size()) {
            Set<AttemptId> live = new HashSet<>();
            me.get().live().forEach(attempt -> live.add(attempt.id()));
            stopEndedAttempts(state, id -> live.contains(id) || isDeciding.test(id), out);
        }
        granted.retainAll(given);
        given.forEach(attempt -> addSuspicions(attempt.task().step(), outputs, out));
        addMapOutputs(state, outputs, out);
        settled.forEach(out::settled);
        settled.clear();
        settledLosses.forEach(out::settledLoss);
        settledLosses.clear();
        for (AttemptId output : uploads.update(state, me.get(), given::contains, nowMillis, out)) {
            upload(output, state, out, terms);
        }
        discards.addTo(out);
        addDepartures(state, out);
        if (!moved.isEmpty()) {
            steps.keySet().forEach(step -> outputs.addLocations(step, moved, out));
            moved.clear();
        }
        forgetJobs(state, me.get(), out);
        return out.finish();
    }

    /**
     * The leader's identity, as included in messages to workers.
     *
     * @param term the leader's Raft term
     */
    record LeaderIdentity(long term, String clusterId, String warehouse) {}

    private void assign(
            Attempt attempt, ClusterState state, MapOutputLists outputs, DirectiveBuilder out, LeaderIdentity terms) {
        Step step = state.step(attempt.id().task().step()).orElseThrow();
        describe(step, state, out, terms);
        addSuspicions(step.id(), outputs, out);
        if (attempt.id().task().kind() == TaskKind.REDUCE) {
            addMapOutputs(step, reduced(step.id()), outputs, out);
        }
        given.add(attempt.id());
        out.assign(JobMessages.assign(attempt, step, state));
    }

    /**
     * Requests an upload, and first describes its step if the worker does not know it. Otherwise:
     *
     * <ol>
     *   <li>A worker restarts with its disk, and keeps the result of an earlier step.
     *   <li>It gets no attempt of that step, so it does not know where to store the result. Every upload fails.
     *   <li>The worker dies for good, and the job rolls back.
     * </ol>
     */
    private void upload(AttemptId output, ClusterState state, DirectiveBuilder out, LeaderIdentity terms) {
        describe(state.step(output.task().step()).orElseThrow(), state, out, terms);
        out.upload(IdCodec.encode(output), uploads.isShortOfSpace());
    }

    private void describe(Step step, ClusterState state, DirectiveBuilder out, LeaderIdentity terms) {
        KnownStep known = steps.computeIfAbsent(step.id(), id -> new KnownStep());
        boolean isPlanned = step.plan().isPresent();
        int version = step.job().resume().version();
        int lastStep = step.id().isFirst() ? 0 : step.job().taken().last();
        Optional<Grants.Rights> rights = state.rightsOf(step.job());
        if (!known.isDescribed
                || !known.rights.equals(rights)
                || (isPlanned && !known.hasPlan)
                || known.version != version
                || known.lastStep != lastStep) {
            known.rights = rights;
            known.version = version;
            known.lastStep = lastStep;
            known.isDescribed = true;
            known.hasPlan = isPlanned;
            JobDescription.Builder description = JobMessages.describe(step, state, terms.clusterId()).toBuilder();
            String principal = step.job().spec().origin().principal();
            rights.ifPresent(own -> description.setRights(RightsCodec.encode(own, principal, terms.warehouse())));
            out.describe(description.build());
        }
    }

    /** Stops the attempts that are no longer live. A committed attempt is acknowledged instead. */
    private void stopEndedAttempts(ClusterState state, Predicate<AttemptId> isGoingOn, DirectiveBuilder out) {
        for (Iterator<AttemptId> all = given.iterator(); all.hasNext(); ) {
            AttemptId attempt = all.next();
            if (isGoingOn.test(attempt)) {
                continue;
            }
            all.remove();
            boolean hasWon = state.attempt(attempt)
                    .filter(known -> known.state() == AttemptState.COMMITTED && is(known.worker()))
                    .isPresent();
            if (hasWon) {
                out.settled(IdCodec.encode(attempt));
            } else {
                out.stop(IdCodec.encode(attempt));
            }
        }
    }

    private void addMapOutputs(ClusterState state, MapOutputLists outputs, DirectiveBuilder out) {
        for (AttemptId attempt : given) {
            if (attempt.task().kind() == TaskKind.REDUCE) {
                state.step(attempt.task().step())
                        .ifPresent(step -> addMapOutputs(step, reduced(step.id()), outputs, out));
            }
        }
    }

    private void addMapOutputs(Step step, KnownStep known, MapOutputLists outputs, DirectiveBuilder out) {
        if (known.mapOutputs < step.mapOutputsVersion()) {
            if (located.size() > Limits.WORKERS) {
                located.clear(); // most of these workers have left; the others are resent when needed
            }
            outputs.addChanges(step, known.mapOutputs, located, out);
            known.mapOutputs = step.mapOutputsVersion();
        }
    }

    /**
     * Tells the readers of a step which workers are suspected now, so that they wait for all others and for no longer.
     */
    private void addSuspicions(StepId step, MapOutputLists outputs, DirectiveBuilder out) {
        KnownStep known = steps.get(step);
        if (known != null && !outputs.suspected().equals(known.suspected)) {
            known.suspected = outputs.suspected();
            out.suspected(step.value(), outputs.suspected());
        }
    }

    private void addDepartures(ClusterState state, DirectiveBuilder out) {
        if (departed.isEmpty()) {
            return;
        }
        for (Job job : state.liveJobs()) {
            Step step = job.currentStep();
            if (knows(step.id())
                    && step.state().isWorking()
                    && job.checkpoints().lastStep() > 0) {
                out.departed(step.id().value(), departed);
            }
        }
        departed.clear();
    }

    /** A drained worker holds nothing that is needed. It forgets all jobs, which lets its process exit. */
    private void forgetJobs(ClusterState state, Worker me, DirectiveBuilder out) {
        steps.keySet().removeIf(id -> {
            boolean isOver = me.isDrained() || !state.isNeededOnWorkers(id);
            if (isOver) {
                out.forget(id.value());
            }
            return isOver;
        });
    }
}
