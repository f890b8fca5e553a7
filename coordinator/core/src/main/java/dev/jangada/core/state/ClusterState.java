package dev.jangada.core.state;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.Generations;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grant;
import dev.jangada.core.access.Grants;
import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.cluster.ForgottenJob;
import dev.jangada.core.cluster.Incarnation;
import dev.jangada.core.cluster.Revocation;
import dev.jangada.core.cluster.TermRecord;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.retry.DeathCount;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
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
 * The replicated state of the cluster: jobs, workers, terms and the journal. It changes only through {@link #apply}.
 *
 * <p>Not thread-safe. It is owned by the thread that applies the log.
 */
public final class ClusterState {
    private final Map<JobId, Job> jobs = new LinkedHashMap<>();
    private final Map<String, ForgottenJob> forgotten = new LinkedHashMap<>();
    private final Map<WorkerId, Worker> workers = new TreeMap<>();

    private final ArrayDeque<TermRecord> terms = new ArrayDeque<>();
    private final Journal journal = new Journal();
    private final SlotUsage usage = new SlotUsage();
    private final Map<String, Long> revoked = new TreeMap<>();
    private Grants grants = Grants.NONE;
    private long lastJobBeforeGrants;
    private long timeMillis;
    private DateOffsets dates = DateOffsets.NONE;
    private long jobsSubmitted;
    private long forgottenEpoch;
    private int format = LogFormat.FIRST;
    private long quotaBytes = Limits.FIRST_QUOTA_BYTES;
    private Incarnation incarnation = Incarnation.NONE;

    /** The following indexes are derived from the jobs. */
    private final Map<JobId, Job> liveJobs = new LinkedHashMap<>();

    private final Map<String, Job> byToken = new TreeMap<>();

    /** The live jobs with each conflict key, the earliest first. */
    private final Map<String, List<Job>> byOutput = new TreeMap<>();

    /** The suspected workers, which are derived from the workers. */
    private final Map<WorkerId, Worker> suspected = new TreeMap<>();

    private long workerChanges;

    private final EventApplier applier;

    /** Creates the state of an empty cluster. */
    public ClusterState() {
        this(TransitionListener.NONE);
    }

    /** Creates the state of an empty cluster that reports each transition to {@code listener}. */
    public ClusterState(TransitionListener listener) {
        this.applier = new EventApplier(this, listener);
    }

    /** Restores the state from an image. */
    public static ClusterState of(ClusterImage image) {
        return of(image, TransitionListener.NONE);
    }

    /** Restores the state from an image, and reports each later transition to {@code listener}. */
    public static ClusterState of(ClusterImage image, TransitionListener listener) {
        ClusterState state = new ClusterState(listener);
        state.timeMillis = image.timeMillis();
        state.dates = image.dates();
        state.jobsSubmitted = image.jobsSubmitted();
        state.forgottenEpoch = image.forgottenEpoch();
        state.format = image.format();
        state.quotaBytes = image.quotaBytes();
        state.incarnation = image.incarnation();
        state.terms.addAll(image.terms());
        image.journal().forEach(state.journal::put);
        image.usage().forEach(state.usage::add);
        image.revocations().forEach(each -> state.revoke(each.subject(), each.issuedBeforeMillis()));
        state.grants = new Grants(image.grants());
        state.lastJobBeforeGrants = image.lastJobBeforeGrants();
        image.forgotten().forEach(job -> state.forgotten.put(job.token(), job));
        image.workers().forEach(worker -> state.workers.put(worker.ref().worker(), Worker.of(worker)));
        state.workers.values().forEach(state::index);
        image.jobs().forEach(job -> state.index(Job.of(job)));
        return state;
    }

    /** Returns an immutable copy of the state. */
    public ClusterImage image() {
        return new ClusterImage(
                timeMillis,
                dates,
                jobsSubmitted,
                format,
                quotaBytes,
                incarnation,
                List.copyOf(terms),
                jobs.values().stream().map(Job::image).toList(),
                List.copyOf(forgotten.values()),
                workers.values().stream().map(Worker::image).toList(),
                forgottenEpoch,
                List.copyOf(journal.entries().values()),
                usage.rows(),
                revoked.entrySet().stream()
                        .map(each -> new Revocation(each.getKey(), each.getValue()))
                        .toList(),
                grants.all(),
                lastJobBeforeGrants);
    }

    /** Returns the {@link ClusterImage#hash} of the current state. */
    public long hash() {
        return image().hash();
    }

    /** Applies an event to the state. */
    public void apply(EntryPosition position, Event event) {
        timeMillis = Math.max(timeMillis, position.timeMillis());
        applier.apply(new EntryPosition(position.term(), position.index(), timeMillis, position.format()), event);
    }

    /** Returns the log time of the last event. See {@link EntryPosition}. */
    public long timeMillis() {
        return timeMillis;
    }

    /** Returns the conversion from log time to dates. */
    public DateOffsets dates() {
        return dates;
    }

    void changeDates(DateOffsets.Change change) {
        if (change.offsetMillis() != dates.latest()) {
            dates = dates.with(change);
        }
    }

    /** Returns the {@link LogFormat} that the masters have agreed on. */
    public int format() {
        return format;
    }

    void raiseFormat(int next) {
        if (format == LogFormat.FIRST) {
            lastJobBeforeGrants = lastJobNumber();
        }
        format = next;
    }

    /** Returns the memory quota: how much of a master's heap all jobs together may use. */
    public long quotaBytes() {
        return quotaBytes;
    }

    void setQuota(long bytes) {
        quotaBytes = bytes;
    }

    /** Returns the current incarnation of the cluster. */
    public Incarnation incarnation() {
        return incarnation;
    }

    void begin(Incarnation next) {
        incarnation = next;
    }

    /** Returns the journal of cluster events. */
    public Journal journal() {
        return journal;
    }

    /** Returns the slot time used by each submitter and job. */
    public SlotUsage usage() {
        return usage;
    }

    /** Returns the time before which certificates of {@code subject} are revoked, or 0 if none are. */
    public long revokedBefore(String subject) {
        return revoked.getOrDefault(subject, 0L);
    }

    /** Returns the number of subjects with revoked certificates. */
    public int revokedSubjects() {
        return revoked.size();
    }

    void revoke(String subject, long issuedBeforeMillis) {
        revoked.put(subject, issuedBeforeMillis);
    }

    /** Returns the time before which certificates are revoked, by subject. */
    public Map<String, Long> revocations() {
        return Collections.unmodifiableMap(revoked);
    }

    public Grants grants() {
        return grants;
    }

    void changeAccess(Grant grant, boolean isGiven) {
        grants = grants.with(grant, isGiven);
    }

    /**
     * Returns the rights of a user who is no operator, or empty if nothing restricts them. Nothing does in the first
     * log format, in which no operator could give a right.
     */
    public Optional<Grants.Rights> rightsOf(String user) {
        return format == LogFormat.FIRST ? Optional.empty() : grants.rightsOf(user);
    }

    /**
     * Returns the rights that apply to a job, or empty if nothing restricts it. A job from before the upgrade to grants
     * finishes without them, unless it is resumed, which can give it other code.
     */
    public Optional<Grants.Rights> rightsOf(Job job) {
        JobOrigin origin = job.spec().origin();
        boolean isOlder =
                job.id().number() <= lastJobBeforeGrants && job.resume().version() == 0;
        return origin.principal().isEmpty() || origin.isOperator() || isOlder
                ? Optional.empty()
                : rightsOf(origin.submitter());
    }

    /** Returns the number of jobs ever submitted. */
    public long jobsSubmitted() {
        return jobsSubmitted;
    }

    /** Returns the number below those of all future jobs. It jumps at a recovery, beyond the ids of the lost jobs. */
    public long lastJobNumber() {
        return Generations.jobsBefore(Generations.of(incarnation.term())) + jobsSubmitted;
    }

    /** Returns the id that the next job will get. */
    public JobId nextJobId() {
        return new JobId("job-" + (lastJobNumber() + 1));
    }

    /** Returns all retained jobs, in submission order. */
    public Collection<Job> jobs() {
        return Collections.unmodifiableCollection(jobs.values());
    }

    /** Returns the unfinished jobs, in submission order. */
    public Collection<Job> liveJobs() {
        return Collections.unmodifiableCollection(liveJobs.values());
    }

    /**
     * Returns whether the ready tasks of a stage may be assigned. A suspended job runs only its check. A job that
     * replaces a held job waits until that job is cleaned up. A task waits while its input is on a suspected worker.
     */
    public boolean isAssignable(Job job, TaskKind kind) {
        if (job.isSuspended()) {
            return kind == TaskKind.CHECK;
        }
        return (kind != TaskKind.PLAN || predecessor(job).isEmpty())
                && awaitedWorker(job, kind).isEmpty();
    }

    /** Returns what a task needs besides a slot. */
    public Resources needs(TaskId task) {
        int index = task.kind() == TaskKind.MAP ? 0 : task.kind() == TaskKind.REDUCE ? 1 : -1;
        List<Resources> needs =
                step(task.step()).flatMap(Step::plan).map(PlanSummary::needs).orElse(List.of());
        return index >= 0 && index < needs.size() ? needs.get(index) : Resources.NONE;
    }

    /** Returns the deaths of workers that count against a task that may run now. */
    public DeathCount deaths(TaskId task) {
        return job(task.job()).map(job -> job.deaths(task)).orElse(DeathCount.NONE);
    }

    /** Returns a suspected worker that has the only copy of something that the job's tasks of this kind may read. */
    public Optional<Worker> awaitedWorker(Job job, TaskKind kind) {
        if (suspected.isEmpty() || kind.belongsToJob()) {
            return Optional.empty();
        }
        Step step = job.currentStep();
        return suspected.values().stream()
                .filter(worker ->
                        worker.holdsInputOf(step) || (kind == TaskKind.REDUCE && worker.holds(step, TaskKind.MAP)))
                .findFirst();
    }

    /** Returns whether workers must keep the description and the files of a step. */
    public boolean isNeededOnWorkers(StepId id) {
        return step(id).filter(Step::isNeededOnWorkers).isPresent()
                || job(id.job())
                        .flatMap(Job::undone)
                        .filter(undone -> undone.ids().contains(id))
                        .isPresent();
    }

    /** Returns the earlier live job with the same output, whose cleanup {@code job} waits for. */
    public Optional<Job> predecessor(Job job) {
        return job.spec()
                .output()
                .flatMap(this::jobByOutput)
                .filter(owner -> owner.id().number() < job.id().number());
    }

    /** Returns the total size that counts against the memory quota. */
    public long stateBytes() {
        long bytes = 0;
        for (Job job : jobs.values()) {
            bytes += job.stateBytes();
        }
        return bytes;
    }

    /** Returns {@link #stateBytes} without the tasks of ended jobs, which are dropped when their space is needed. */
    public long heldBytes() {
        long bytes = 0;
        for (Job job : jobs.values()) {
            bytes += job.stateBytes() - job.reclaimableBytes();
        }
        return bytes;
    }

    public Optional<Job> job(JobId id) {
        return Optional.ofNullable(jobs.get(id));
    }

    /** Returns the step, if it is still in the state. */
    public Optional<Step> step(StepId id) {
        return job(id.job()).flatMap(job -> job.step(id));
    }

    /** Returns the task, if it is in the state and has been assigned at least once. */
    public Optional<Task> task(TaskId id) {
        return job(id.job()).flatMap(job -> job.task(id));
    }

    /** Returns the attempt, if it is still retained. */
    public Optional<Attempt> attempt(AttemptId id) {
        return task(id.task()).flatMap(task -> task.attempt(id.number()));
    }

    /** Returns the job that was submitted with {@code token}, unless it has been forgotten. */
    public Optional<Job> jobByToken(String token) {
        return Optional.ofNullable(byToken.get(token));
    }

    /** Returns the oldest live job that writes to {@code output}, if any. */
    public Optional<Job> jobByOutput(JobSpec.Output output) {
        return byOutput.getOrDefault(output.conflictKey(), List.of()).stream()
                .filter(job -> job.spec().output().orElseThrow().excludes(output))
                .findFirst();
    }

    /** Returns the record of the forgotten job that was submitted with {@code token}, if any. */
    public Optional<ForgottenJob> forgotten(String token) {
        return Optional.ofNullable(forgotten.get(token));
    }

    /** Returns the highest epoch of a forgotten worker, or 0 if there is none. A new worker id starts above it. */
    public long forgottenEpoch() {
        return forgottenEpoch;
    }

    /** Returns all workers, including retired ones, sorted by id. */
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

    /**
     * Returns a number that grows when a worker joins or changes its state. It tells a policy when to drop a cache. It
     * differs between masters, so no decision may use it.
     */
    public long workerChanges() {
        return workerChanges;
    }

    /** Returns the suspected workers, sorted by id. */
    public Collection<Worker> suspected() {
        return Collections.unmodifiableCollection(suspected.values());
    }

    /** Returns the worker if {@code ref} names its current epoch and that epoch is valid. It may be suspected. */
    public Optional<Worker> holder(WorkerRef ref) {
        return worker(ref.worker())
                .filter(worker -> worker.state().keepsOutputs() && worker.ref().equals(ref));
    }

    /** Returns the worker if {@code ref} names its current epoch, and it is active or draining. */
    public Optional<Worker> trusted(WorkerRef ref) {
        Worker worker = workers.get(ref.worker());
        return worker != null && worker.isTrusted() && worker.ref().equals(ref)
                ? Optional.of(worker)
                : Optional.empty();
    }

    /** Returns the recent terms, oldest first. */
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

    void add(Worker worker) {
        workers.put(worker.id(), worker);
        workerChanges++;
    }

    /** Updates the index of suspected workers after a change of state. */
    void index(Worker worker) {
        workerChanges++;
        suspected.compute(worker.id(), (id, before) -> worker.isSuspected() ? worker : null);
    }

    void forget(Worker worker) {
        workers.remove(worker.id());
        forgottenEpoch = Math.max(forgottenEpoch, worker.ref().epoch());
    }

    void ended(Job job) {
        liveJobs.remove(job.id());
        job.spec()
                .output()
                .ifPresent(output -> byOutput.computeIfPresent(output.conflictKey(), (key, writers) -> {
                    writers.remove(job);
                    return writers.isEmpty() ? null : writers;
                }));
    }

    void forget(Job job) {
        jobs.remove(job.id());
        byToken.remove(job.token());
        forgotten.put(job.token(), new ForgottenJob(job.token(), job.id(), job.submittedHash()));
        if (forgotten.size() > Limits.FORGOTTEN_JOBS) {
            forgotten.remove(forgotten.keySet().iterator().next());
        }
    }

    private void index(Job job) {
        jobs.put(job.id(), job);
        byToken.put(job.token(), job);
        if (job.isEnded()) {
            return;
        }
        liveJobs.put(job.id(), job);
        job.spec()
                .output()
                .ifPresent(output -> byOutput.computeIfAbsent(output.conflictKey(), key -> new ArrayList<>())
                        .add(job));
        job.allStages().forEach(this::index);
    }

    /** Adds the live attempts and the needed outputs of a stage to the indexes of their workers. */
    void index(Stage stage) {
        boolean needed = step(stage.step())
                .filter(step -> StepResult.isOutputNeeded(step, stage.kind()))
                .isPresent();
        stage.assigned().forEach(task -> task.attempts().forEach(attempt -> index(attempt, needed)));
    }

    private void index(Attempt attempt, boolean needed) {
        Worker worker = workers.get(attempt.worker().worker());
        if (worker != null && attempt.isLive()) {
            worker.addLive(attempt);
        } else if (worker != null && needed && attempt.keepsRunFile() && !attempt.isStored()) {
            worker.addOutput(attempt.task().id().step(), attempt);
        }
    }
}
