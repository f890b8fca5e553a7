package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.value.ForgottenJob;
import dev.jangada.core.value.Incarnation;
import dev.jangada.core.value.Revocation;
import dev.jangada.core.value.SpecHash;
import dev.jangada.core.value.StableHash;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import dev.jangada.core.value.TermRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All that the masters agree on. Changes only through {@link #apply}. Not safe for use by several threads: its owner is
 * the thread that applies the log.
 */
public final class ClusterState {
    private final Map<JobId, Job> jobs = new LinkedHashMap<>();
    private final Map<String, ForgottenJob> forgotten = new LinkedHashMap<>();
    private final Map<WorkerId, Worker> workers = new TreeMap<>();
    /** Grows whenever {@link #hash} is computed in another way; hashes of different versions can't be compared. */
    public static final int HASH_VERSION = 2;

    private final ArrayDeque<TermRecord> terms = new ArrayDeque<>();
    private final Journal journal = new Journal();
    private final SlotUsage usage = new SlotUsage();
    private final Map<String, Long> revoked = new TreeMap<>();
    private long timeMillis;
    private long jobsSubmitted;
    private long forgottenEpoch;
    private int format = LogFormat.FIRST;
    private Incarnation incarnation = Incarnation.NONE;

    /** Derived from the jobs. */
    private final Map<JobId, Job> liveJobs = new LinkedHashMap<>();

    private final Map<String, Job> byToken = new TreeMap<>();
    private final Map<String, Job> byOutput = new TreeMap<>();

    private final EventApplier applier;

    /** An empty cluster. */
    public ClusterState() {
        this(TransitionListener.NONE);
    }

    /** An empty cluster; {@code watcher} is told of each transition. */
    public ClusterState(TransitionListener listener) {
        this.applier = new EventApplier(this, listener);
    }

    /** The state that {@code image} shows. */
    public static ClusterState of(ClusterImage image) {
        return of(image, TransitionListener.NONE);
    }

    /** The state that {@code image} shows; {@code watcher} is told of each transition from now on. */
    public static ClusterState of(ClusterImage image, TransitionListener listener) {
        ClusterState state = new ClusterState(listener);
        state.timeMillis = image.timeMillis();
        state.jobsSubmitted = image.jobsSubmitted();
        state.forgottenEpoch = image.forgottenEpoch();
        state.format = image.format();
        state.incarnation = image.incarnation();
        state.terms.addAll(image.terms());
        image.journal().forEach(state.journal::put);
        image.usage().forEach(state.usage::add);
        image.revocations().forEach(each -> state.revoke(each.subject(), each.issuedBeforeMillis()));
        image.forgotten().forEach(job -> state.forgotten.put(job.token(), job));
        image.workers().forEach(worker -> state.workers.put(worker.ref().worker(), Worker.of(worker)));
        image.jobs().forEach(job -> state.jobs.put(job.id(), Job.of(job)));
        state.jobs.values().forEach(state::markNeededResults);
        List.copyOf(state.jobs.values()).forEach(state::index);
        return state;
    }

    /** This state as values that don't change. */
    public ClusterImage image() {
        List<ClusterImage.JobImage> jobImages = new ArrayList<>();
        jobs.values().forEach(job -> jobImages.add(job.image()));
        List<ClusterImage.WorkerImage> workerImages = new ArrayList<>();
        workers.values().forEach(worker -> workerImages.add(worker.image()));
        return new ClusterImage(
                timeMillis,
                jobsSubmitted,
                format,
                incarnation,
                List.copyOf(terms),
                jobImages,
                List.copyOf(forgotten.values()),
                workerImages,
                forgottenEpoch,
                List.copyOf(journal.entries().values()),
                usage.rows(),
                revoked.entrySet().stream()
                        .map(each -> new Revocation(each.getKey(), each.getValue()))
                        .toList());
    }

    /** A hash of everything in it; equal on all replicas that applied the same log. */
    public long hash() {
        StableHash hash = new StableHash();
        hash.add(timeMillis).add(jobsSubmitted).add(terms.size());
        for (TermRecord term : terms) {
            hash.add(term.term()).add(term.leader()).add(term.timeMillis()).add(term.outageMillis());
            hash.add(term.firstAssignedMillis());
        }
        hash.add(jobs.size()).add(liveJobs.size());
        jobs.values().forEach(job -> job.addTo(hash));
        hash.add(forgotten.size());
        for (ForgottenJob job : forgotten.values()) {
            hash.add(job.token()).add(job.job().value()).add(job.specHash());
        }
        hash.add(workers.size());
        workers.values().forEach(worker -> worker.addTo(hash));
        if (format > LogFormat.FIRST) { // masters of the version before hash the same as long as they take part
            hash.add(format).add(incarnation.name()).add(incarnation.term());
        }
        if (forgottenEpoch > 0) {
            hash.add("forgotten epoch").add(forgottenEpoch);
        }
        journal.addTo(hash);
        usage.addTo(hash);
        revoked.forEach((subject, millis) -> hash.add(subject).add(millis));
        return hash.value();
    }

    /** Makes {@code event} part of the state. */
    public void apply(EntryPosition position, Event event) {
        timeMillis = Math.max(timeMillis, position.timeMillis());
        applier.apply(new EntryPosition(position.term(), position.index(), timeMillis, position.format()), event);
    }

    /** The time of the last event, in ms since the Unix epoch. */
    public long timeMillis() {
        return timeMillis;
    }

    /** The {@link LogFormat} that the masters have agreed on. */
    public int format() {
        return format;
    }

    void raiseFormat(int next) {
        format = next;
    }

    /** The life that the cluster is in. */
    public Incarnation incarnation() {
        return incarnation;
    }

    void begin(Incarnation next) {
        incarnation = next;
    }

    /** What has happened. */
    public Journal journal() {
        return journal;
    }

    /** Who has used the slots. */
    public SlotUsage usage() {
        return usage;
    }

    /** Certificates of {@code subject} that were issued before this time are void; 0 if it was never revoked. */
    public long revokedBefore(String subject) {
        return revoked.getOrDefault(subject, 0L);
    }

    /** How many subjects were ever revoked. */
    public int revokedSubjects() {
        return revoked.size();
    }

    void revoke(String subject, long issuedBeforeMillis) {
        revoked.put(subject, issuedBeforeMillis);
    }

    /** How many jobs were ever submitted. */
    public long jobsSubmitted() {
        return jobsSubmitted;
    }

    /** The id of the next job. */
    public JobId nextJobId() {
        return new JobId("job-" + (jobsSubmitted + 1));
    }

    /** Every job that is not forgotten, in the order of submission. */
    public Collection<Job> jobs() {
        return Collections.unmodifiableCollection(jobs.values());
    }

    /** The jobs that have not ended, in the order of submission. */
    public Collection<Job> liveJobs() {
        return Collections.unmodifiableCollection(liveJobs.values());
    }

    /** How many of these clients have submitted: later steps are not counted. */
    public long liveSubmitted() {
        return liveJobs.values().stream()
                .filter(job -> !job.steps().isLaterStep())
                .count();
    }

    /** The job that a client has submitted: the given one, or the one of which that is a later step. */
    public Job firstStep(Job job) {
        JobId id = job.steps().step().map(Step::first).orElse(job.id());
        Job first = jobs.get(id);
        if (first == null) {
            throw new InvariantViolation(job + " is a step of " + id + ", which does not exist");
        }
        return first;
    }

    /** The latest step of a job that has gone on after its first one: the live one, or the one that was last. */
    public Optional<Job> lastStep(Job first) {
        return first.steps()
                .taken()
                .filter(taken -> taken.last() > 1)
                .flatMap(taken -> job(Step.id(first.id(), taken.last())));
    }

    /** What all jobs hold of {@link Limits#STATE_BYTES}. */
    public long stateBytes() {
        long bytes = 0;
        for (Job job : jobs.values()) {
            bytes += job.stateBytes();
        }
        return bytes;
    }

    public Optional<Job> job(JobId id) {
        return Optional.ofNullable(jobs.get(id));
    }

    @Nullable
    Job jobOrNull(JobId id) {
        return jobs.get(id);
    }

    /** The job submitted with {@code token}, unless it is forgotten. */
    public Optional<Job> jobByToken(String token) {
        return Optional.ofNullable(byToken.get(token));
    }

    /** The live job that writes to {@code output}. */
    public Optional<Job> jobByOutput(String output) {
        return Optional.ofNullable(byOutput.get(outputKey(output)));
    }

    /** What is left of a dropped job. */
    public Optional<ForgottenJob> forgotten(String token) {
        return Optional.ofNullable(forgotten.get(token));
    }

    /** The highest epoch of a worker that was forgotten; 0 if none was. A new worker id starts above it. */
    public long forgottenEpoch() {
        return forgottenEpoch;
    }

    /** Every worker that is not forgotten, retired ones included, by id. */
    public Collection<Worker> workers() {
        return Collections.unmodifiableCollection(workers.values());
    }

    public Optional<Worker> worker(WorkerId id) {
        return Optional.ofNullable(workers.get(id));
    }

    @Nullable
    Worker workerOrNull(WorkerId id) {
        return workers.get(id);
    }

    /** The worker, if this is its epoch and the epoch is good. */
    public Optional<Worker> trusted(WorkerRef ref) {
        Worker worker = workers.get(ref.worker());
        return worker != null && worker.isTrusted() && worker.ref().equals(ref)
                ? Optional.of(worker)
                : Optional.empty();
    }

    /** The last terms, oldest first. */
    public Collection<TermRecord> terms() {
        return Collections.unmodifiableCollection(terms);
    }

    void begin(TermRecord term) {
        if (terms.size() == Limits.TERMS) {
            terms.removeFirst();
        }
        terms.addLast(term);
    }

    void assignedInTerm(long millis) {
        TermRecord last = terms.peekLast();
        if (last != null && last.firstAssignedMillis() == 0) {
            terms.removeLast();
            terms.addLast(last.withFirstAssignment(millis));
        }
    }

    void add(Job job) {
        jobsSubmitted++;
        index(job);
    }

    /** {@code step} of {@code first} begins, and may read what it says it reads. */
    void begin(Job first, Job step) {
        Step stepInfo = step.steps().step().orElseThrow();
        if (stepInfo.number() <= first.steps().taken().map(StepsTaken::last).orElse(1)) {
            throw new InvariantViolation(step.id() + " begins, and there was a step of this number");
        }
        first.steps().begun(stepInfo);
        index(step);
        for (JobId id : stepInfo.reads()) {
            Job result = jobs.get(id);
            if (result != null && !result.steps().isResultNeeded()) {
                result.steps().setResultNeeded(true);
                result.stage(StepResult.producerKind(result)).ifPresent(this::index);
            }
        }
    }

    /** Nobody needs the result of {@code step} any more; of a later step nothing else is needed. */
    void release(Job step) {
        step.steps().setResultNeeded(false);
        workers.values().forEach(worker -> worker.releaseOutputs(step.id()));
        if (step.steps().isLaterStep()) {
            jobs.remove(step.id());
            liveJobs.remove(step.id());
        }
    }

    void add(Worker worker) {
        workers.put(worker.id(), worker);
    }

    void forget(Worker worker) {
        workers.remove(worker.id());
        forgottenEpoch = Math.max(forgottenEpoch, worker.ref().epoch());
    }

    void ended(Job job) {
        liveJobs.remove(job.id());
        if (!job.steps().isLaterStep()) {
            job.spec().output().ifPresent(output -> byOutput.remove(outputKey(output)));
        }
    }

    void forget(Job job) {
        jobs.remove(job.id());
        if (job.steps().isLaterStep()) {
            return; // it has no token, and its first step owns the output
        }
        byToken.remove(job.token());
        forgotten.put(job.token(), new ForgottenJob(job.token(), job.id(), SpecHash.of(job.spec())));
        if (forgotten.size() > Limits.FORGOTTEN_JOBS) {
            forgotten.remove(forgotten.keySet().iterator().next());
        }
    }

    private void index(Job job) {
        jobs.put(job.id(), job);
        if (!job.steps().isLaterStep()) {
            byToken.put(job.token(), job);
        }
        if (job.isEnded()) {
            return;
        }
        liveJobs.put(job.id(), job);
        if (!job.steps().isLaterStep()) {
            job.spec().output().ifPresent(output -> byOutput.put(outputKey(output), job));
        }
        job.stages().forEach(this::index);
    }

    /** What a step reads that is still to be done. */
    private void markNeededResults(Job step) {
        if (step.state().isWorking()) {
            step.steps()
                    .step()
                    .ifPresent(stepInfo -> stepInfo.reads()
                            .forEach(id ->
                                    job(id).ifPresent(result -> result.steps().setResultNeeded(true))));
        }
    }

    private void index(Stage stage) {
        boolean needed = job(stage.job())
                .filter(job -> StepResult.isOutputNeeded(job, stage.kind()))
                .isPresent();
        for (int i = 0; i < stage.size(); i++) {
            Task task = stage.taskOrNull(i);
            if (task != null) {
                task.attempts().forEach(attempt -> index(attempt, needed));
            }
        }
    }

    private void index(Attempt attempt, boolean needed) {
        Worker worker = workers.get(attempt.worker().worker());
        if (worker != null && attempt.isLive()) {
            worker.addLive(attempt);
        } else if (worker != null && needed && attempt.keepsRunFile()) {
            worker.addOutput(attempt.task().id().job());
        }
    }

    /** Outputs that differ in slashes at their end only are the same. */
    private static String outputKey(String output) {
        int end = output.length();
        while (end > 1 && output.charAt(end - 1) == '/') {
            end--;
        }
        return output.substring(0, end);
    }
}
