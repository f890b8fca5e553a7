package dev.jangada.master.leader;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.WorkerProfile;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.codec.WorkerCodec;
import dev.jangada.master.leader.message.DirectiveBuilder;
import dev.jangada.master.leader.message.JobMessages;
import dev.jangada.master.leader.message.MapOutputLists;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Hello;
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
import java.util.function.Predicate;

/**
 * One stream of one worker process: what it holds and knows, as far as it said or was told on this stream. Owned by the
 * leader's loop. What it is told next is the difference between that and the state.
 */
final class WorkerSession {
    private final WorkerChannel channel;
    private final WorkerId worker;
    private final String incarnation;
    private final WorkerProfile profile;
    private final long reportedEpoch;
    private final boolean answersProbes;
    private final Resources resources;
    private final Set<AttemptId> given = new LinkedHashSet<>();
    private final Map<JobId, KnownJob> jobs = new HashMap<>();
    private final Set<WorkerToken> located = new HashSet<>();
    private final List<AttemptRef> settled = new ArrayList<>();
    private final List<AttemptRef> settledLosses = new ArrayList<>();
    private Optional<WorkerRef> ref = Optional.empty();
    private boolean isDirty;
    private boolean hasAskedForDrain;
    private long unreadableSince;

    /** Tracks what a worker has been sent of a job. */
    private static final class KnownJob {
        private boolean isDescribed;
        private boolean hasPlan;
        /** Whether the worker was given a reduce attempt, and so may have to hear of each map output that changes. */
        private boolean isReduced;

        private long mapOutputs;
    }

    private WorkerSession(WorkerChannel channel, Hello hello) throws MalformedMessageException {
        this.channel = channel;
        this.worker = IdCodec.worker(hello.getWorker());
        this.incarnation = hello.getIncarnation();
        this.profile = WorkerCodec.decode(hello.getDetails());
        this.reportedEpoch = hello.getEpoch();
        this.answersProbes = hello.getAnswersProbes();
        this.resources = hello.getResources();
        for (AttemptRef held : hello.getHeldList()) {
            given.add(IdCodec.decode(held));
        }
        for (JobVersion known : hello.getKnownJobsList()) {
            KnownJob job = new KnownJob();
            job.isDescribed = true; // but perhaps without its plan, which is then told again
            job.mapOutputs = known.getMapOutputsVersion();
            jobs.put(IdCodec.job(known.getJob()), job);
        }
        for (AttemptId attempt : given) {
            if (attempt.task().kind() == TaskKind.REDUCE) {
                reduced(attempt.task().job());
            }
        }
    }

    private KnownJob reduced(JobId job) {
        KnownJob known = jobs.computeIfAbsent(job, id -> new KnownJob());
        known.isReduced = true;
        return known;
    }

    /** The session that {@code hello} asks for. */
    static WorkerSession greeted(WorkerChannel channel, Hello hello) throws MalformedMessageException {
        if (hello.getIncarnation().isEmpty()) {
            throw new MalformedMessageException("a worker's Hello names no incarnation");
        }
        return new WorkerSession(channel, hello);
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

    WorkerProfile profile() {
        return profile;
    }

    boolean answersProbes() {
        return answersProbes;
    }

    /** The worker's disk and heap when it said Hello. */
    Resources resources() {
        return resources;
    }

    /** The worker with its epoch; empty until it is registered and after it is fenced. */
    Optional<WorkerRef> ref() {
        return ref;
    }

    /** Whether it is registered as {@code other}. */
    boolean is(WorkerRef other) {
        return ref.isPresent() && ref.get().equals(other);
    }

    /** The worker is registered; what it held in another epoch is void. */
    void registered(WorkerRef now, long term) {
        ref = Optional.of(now);
        isDirty = true;
        if (now.epoch() != reportedEpoch) {
            DirectiveBuilder stops = new DirectiveBuilder(term);
            given.forEach(attempt -> stops.stop(IdCodec.encode(attempt)));
            stops.finish().forEach(channel::send);
            given.clear();
            jobs.values().forEach(job -> {
                job.isDescribed = false;
                job.mapOutputs = 0;
            });
        }
    }

    /** The worker is fenced: it must say Hello again. */
    void fenced(long term) {
        ref = Optional.empty();
        given.clear();
        jobs.clear();
        settled.clear();
        settledLosses.clear();
        isDirty = false;
        DirectiveBuilder fence = new DirectiveBuilder(term);
        fence.fenced();
        fence.finish().forEach(channel::send);
    }

    /** Whether the worker holds {@code attempt}, as far as was said on this stream. */
    boolean holds(AttemptId attempt) {
        return given.contains(attempt);
    }

    /** Whether the worker keeps something for {@code job}. */
    boolean knows(JobId job) {
        return jobs.containsKey(job);
    }

    /** Whether the worker reads the map outputs of {@code job}. */
    boolean reduces(JobId job) {
        KnownJob known = jobs.get(job);
        return known != null && known.isReduced;
    }

    /** An outcome is decided: the worker need not send it again, and holds the attempt no more. */
    void settle(AttemptId attempt) {
        given.remove(attempt);
        settled.add(IdCodec.encode(attempt));
        isDirty = true;
    }

    /** A report of a lost output is decided. */
    void settleLoss(AttemptId lost) {
        settledLosses.add(IdCodec.encode(lost));
        isDirty = true;
    }

    /** Whether it is the first time on this stream that the worker asks to be drained. */
    boolean askForDrain() {
        boolean isFirst = !hasAskedForDrain;
        hasAskedForDrain = true;
        return isFirst;
    }

    /** The state may ask something else of the worker now. */
    void touch() {
        isDirty = true;
    }

    boolean isDirty() {
        return isDirty && ref.isPresent();
    }

    /** Since when its worker has not read what was sent while there is more to send; 0: it reads. */
    long unreadableSince() {
        return unreadableSince;
    }

    void unreadableSince(long millis) {
        unreadableSince = millis;
    }

    /**
     * The difference between what the state asks of the worker and what it was told; it counts as told from now on.
     *
     * @param outputs makes lists of map outputs of that state
     * @param isDeciding says of an attempt that an outcome of it is on its way
     */
    List<LeaderMessage> tell(ClusterState state, MapOutputLists outputs, Predicate<AttemptId> isDeciding, Terms terms) {
        DirectiveBuilder out = new DirectiveBuilder(terms.term());
        // One that is drained stays in its epoch, and still has files to delete when their jobs end.
        Optional<Worker> me =
                state.worker(worker).filter(known -> is(known.ref()) && (known.isTrusted() || known.isDrained()));
        isDirty = false;
        if (me.isEmpty()) {
            return out.finish(); // the event that fenced it is about to come
        }
        if (me.get().state() == WorkerState.ACTIVE) {
            hasAskedForDrain = false; // if it was resumed while its process ends, it is drained again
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
        }
        if (liveAndGiven < given.size()) {
            Set<AttemptId> live = new HashSet<>();
            me.get().live().forEach(attempt -> live.add(attempt.id()));
            tellEnded(state, id -> live.contains(id) || isDeciding.test(id), out);
        }
        tellMapOutputs(state, outputs, out);
        settled.forEach(out::settled);
        settled.clear();
        settledLosses.forEach(out::settledLoss);
        settledLosses.clear();
        forgetJobs(state, out);
        return out.finish();
    }

    /**
     * Holds the identity that messages carry besides the worker.
     *
     * @param term the term that the leader leads
     */
    record Terms(long term, String clusterId) {}

    private void assign(
            Attempt attempt, ClusterState state, MapOutputLists outputs, DirectiveBuilder out, Terms terms) {
        Job job = state.job(attempt.id().task().job()).orElseThrow();
        KnownJob known = jobs.computeIfAbsent(job.id(), id -> new KnownJob());
        boolean isPlanned = job.plan().isPresent();
        if (!known.isDescribed || (isPlanned && !known.hasPlan)) {
            known.isDescribed = true;
            known.hasPlan = isPlanned;
            out.describe(JobMessages.describe(job, state, terms.clusterId()));
        }
        if (attempt.id().task().kind() == TaskKind.REDUCE) {
            tellMapOutputs(job, reduced(job.id()), outputs, out);
        }
        given.add(attempt.id());
        out.assign(JobMessages.assign(attempt, job, state));
    }

    /** Stops what is not wanted any more; an attempt that won is not stopped but settled. */
    private void tellEnded(ClusterState state, Predicate<AttemptId> isGoingOn, DirectiveBuilder out) {
        for (Iterator<AttemptId> all = given.iterator(); all.hasNext(); ) {
            AttemptId attempt = all.next();
            if (isGoingOn.test(attempt)) {
                continue;
            }
            all.remove();
            boolean hasWon = state.job(attempt.task().job())
                    .flatMap(job -> job.attempt(attempt))
                    .filter(known -> known.state() == AttemptState.COMMITTED && is(known.worker()))
                    .isPresent();
            if (hasWon) {
                out.settled(IdCodec.encode(attempt));
            } else {
                out.stop(IdCodec.encode(attempt));
            }
        }
    }

    private void tellMapOutputs(ClusterState state, MapOutputLists outputs, DirectiveBuilder out) {
        for (AttemptId attempt : given) {
            if (attempt.task().kind() == TaskKind.REDUCE) {
                state.job(attempt.task().job()).ifPresent(job -> tellMapOutputs(job, reduced(job.id()), outputs, out));
            }
        }
    }

    private void tellMapOutputs(Job job, KnownJob known, MapOutputLists outputs, DirectiveBuilder out) {
        if (known.mapOutputs < job.mapOutputsVersion()) {
            if (located.size() > Limits.WORKERS) {
                located.clear(); // most have left by now; the others are sent again when they are needed
            }
            outputs.tell(job, known.mapOutputs, located, out);
            known.mapOutputs = job.mapOutputsVersion();
        }
    }

    private void forgetJobs(ClusterState state, DirectiveBuilder out) {
        jobs.keySet().removeIf(id -> {
            boolean isOver = state.job(id)
                    .map(job -> job.isEnded() || StepResult.isReleased(job))
                    .orElse(true);
            if (isOver) {
                out.forget(id.value());
            }
            return isOver;
        });
    }
}
