package dev.jangada.core.policy;

import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.Unsuitability;
import dev.jangada.core.command.Command;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.report.Failure;
import dev.jangada.core.retry.FailedAttempt;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Excludes a worker from new tasks when tasks fail on it and succeed elsewhere.
 *
 * <p>A task is evidence against a worker if it failed there since the worker last joined or returned, and committed
 * on another worker. Two such tasks exclude the worker from their job. Evidence from three jobs within ten minutes
 * excludes it from all jobs, until ten minutes after the last failure. A failure counts for as long as its job retains
 * it.
 *
 * <p>At most half of the active workers are excluded, those with the most evidence first, because flaky user code fails
 * everywhere. Workers that are unavailable according to {@link Availability} are excluded from all jobs and do not
 * count as active.
 *
 * <p>The steps of a job share their evidence. The tasks of earlier steps are no longer in the state, so their failures
 * count regardless of which worker finished the task, but only for ten minutes.
 */
public final class Exclusion {
    /** No worker is excluded. */
    public static final Exclusion NONE = new Exclusion(Map.of(), Map.of(), Availability.ALL);

    private static final int MIN_TASKS_PER_JOB = 2;
    private static final int MIN_JOBS = 3;
    private static final long CLUSTER_MILLIS = 600_000;

    /** After this time, a worker that did not share a job's paths gets another try. */
    private static final long UNSHARED_MILLIS = 60_000;

    private final Map<WorkerId, ExclusionReason> everywhere;

    private final Map<JobId, Map<WorkerId, ExclusionReason>> byJob;

    private final Availability availability;

    /** The workers that cannot use a job's storage, or that have a slow link. */
    private final Map<JobId, Map<WorkerId, Unsuitability>> unsuitable = new LinkedHashMap<>();

    /** The jobs that were live when this was computed. */
    private final Set<JobId> considered = new LinkedHashSet<>();

    private Exclusion(
            Map<WorkerId, ExclusionReason> everywhere,
            Map<JobId, Map<WorkerId, ExclusionReason>> byJob,
            Availability availability) {
        this.everywhere = everywhere;
        this.byJob = byJob;
        this.availability = availability;
    }

    /**
     * Computes the exclusions, including the unavailable workers. {@code nowMillis} is the leader's wall clock, as in
     * log entries.
     */
    public static Exclusion of(ClusterState state, long nowMillis, Availability availability) {
        return of(state, nowMillis, availability, Map.of());
    }

    /** Also excludes workers from the jobs for which their protection is too weak. */
    public static Exclusion of(
            ClusterState state, long nowMillis, Availability availability, Map<WorkerId, Protection> protections) {
        Map<JobId, Map<WorkerId, Set<TaskId>>> evidence = new LinkedHashMap<>();
        Map<WorkerId, Set<JobId>> recentJobs = new TreeMap<>();
        for (Job job : state.jobs()) {
            boolean isOld = job.isEnded() && nowMillis - job.endedMillis() > CLUSTER_MILLIS;

            for (FailedAttempt failed : isOld ? List.<FailedAttempt>of() : job.recentFailures()) {
                WorkerId worker = failed.worker().worker();
                if (!concernsWorker(state, failed) || availability.unavailable().containsKey(worker)) {
                    continue;
                }
                Optional<Attempt> attempt = succeededElsewhere(state, failed);
                if (attempt.isPresent() || isRecentInDroppedStep(state, job, failed, nowMillis)) {
                    evidence.computeIfAbsent(job.id(), first -> new TreeMap<>())
                            .computeIfAbsent(worker, first -> new TreeSet<>())
                            .add(failed.attempt().task());
                }
                if (attempt.isPresent() && nowMillis - attempt.get().endedMillis() <= CLUSTER_MILLIS) {
                    recentJobs
                            .computeIfAbsent(worker, first -> new TreeSet<>(Comparator.comparing(JobId::value)))
                            .add(job.id());
                }
            }
        }
        Exclusion exclusion = evidence.isEmpty()
                ? new Exclusion(Map.of(), Map.of(), availability)
                : decide(state, evidence, recentJobs, availability);
        for (Job job : state.liveJobs()) {
            Map<WorkerId, Unsuitability> weak = withoutProtection(state, job, protections);
            weak.forEach((worker, reason) -> {
                if (reason.kind() == Unsuitability.Kind.IGNORES_GRANTS) {
                    exclusion.exclude(worker, reason);
                }
            });
            exclusion.excludeUnsuitable(state, job, nowMillis);
            exclusion.excludeUnlessLast(state, job, weak); // The last worker refuses the job, and says why.
        }
        return exclusion;
    }

    private static Map<WorkerId, Unsuitability> withoutProtection(
            ClusterState state, Job job, Map<WorkerId, Protection> protections) {
        Map<WorkerId, Unsuitability> weak = new TreeMap<>();
        state.rightsOf(job)
                .ifPresent(rights -> protections.forEach((worker, protection) -> protection
                        .obstacle(job, rights)
                        .ifPresent(kind -> weak.put(worker, new Unsuitability(job.id(), kind, "")))));
        return weak;
    }

    /** Excludes the workers that cannot use the job's storage, and then those with a slow link. */
    private void excludeUnsuitable(ClusterState state, Job job, long nowMillis) {
        considered.add(job.id());
        // Another worker has just used such a directory, so the job can wait for that worker.
        directoryOutagesOf(job)
                .forEach(outage -> exclude(
                        outage.worker(),
                        new Unsuitability(
                                job.id(),
                                Unsuitability.Kind.DIRECTORY_UNUSABLE,
                                outage.directory().path())));
        Map<WorkerId, Unsuitability> withoutStorage = new TreeMap<>();
        availability.storageOutages().stream()
                .filter(outage -> outage.affects(job.spec()))
                .forEach(outage -> withoutStorage.put(
                        outage.worker(),
                        new Unsuitability(job.id(), Unsuitability.Kind.STORAGE_UNREACHABLE, outage.location())));
        withoutPaths(state, job, nowMillis)
                .forEach(worker ->
                        withoutStorage.put(worker, new Unsuitability(job.id(), Unsuitability.Kind.PATHS_UNSHARED, "")));
        excludeUnlessLast(state, job, withoutStorage);
        Map<WorkerId, Unsuitability> slow = new TreeMap<>();
        availability
                .slowLinks()
                .keySet()
                .forEach(worker -> slow.put(worker, new Unsuitability(job.id(), Unsuitability.Kind.SLOW_LINK, "")));
        excludeUnlessLast(state, job, slow);
    }

    private Stream<DirectoryTable.Outage> directoryOutagesOf(Job job) {
        return availability.directoryOutages().stream()
                .filter(outage -> job.spec().origin().paths().directories().contains(outage.directory()));
    }

    /** Returns the workers that have recently seen other files than the job's client or its planner. */
    private static Stream<WorkerId> withoutPaths(ClusterState state, Job job, long nowMillis) {
        List<String> named = job.spec().origin().paths().workersWithout();
        boolean isNew = job.firstStep().plan().isEmpty() || nowMillis - job.submittedMillis() <= UNSHARED_MILLIS;
        return Stream.concat(
                isNew && !named.isEmpty()
                        ? state.workers().stream().map(Worker::id).filter(id -> named.contains(id.value()))
                        : Stream.empty(),
                job.recentFailures().stream()
                        .filter(failed -> failed.failure().kind() == Failure.Kind.UNSHARED)
                        .flatMap(failed -> state.attempt(failed.attempt()).stream())
                        .filter(attempt -> nowMillis - attempt.endedMillis() <= UNSHARED_MILLIS)
                        .map(attempt -> attempt.worker().worker()));
    }

    private void excludeUnlessLast(ClusterState state, Job job, Map<WorkerId, Unsuitability> reasons) {
        boolean hasOtherWorker = !reasons.isEmpty()
                && state.workers().stream()
                        .filter(availability::getsTasks)
                        .anyMatch(worker -> !reasons.containsKey(worker.id())
                                && from(job.id(), worker.id()).isEmpty());
        if (hasOtherWorker) {
            reasons.forEach(this::exclude);
        }
    }

    private void exclude(WorkerId worker, Unsuitability reason) {
        unsuitable.computeIfAbsent(reason.job(), first -> new TreeMap<>()).putIfAbsent(worker, reason);
    }

    /** Returns whether a job has been submitted since this was computed, and may have to avoid a worker. */
    public boolean isOutdated(ClusterState state) {
        boolean hasFaults = !availability.storageOutages().isEmpty()
                || !availability.directoryOutages().isEmpty()
                || !availability.slowLinks().isEmpty();
        return state.liveJobs().stream()
                .filter(job -> !considered.contains(job.id()))
                .anyMatch(job -> hasFaults
                        || !job.spec().origin().paths().workersWithout().isEmpty()
                        || state.rightsOf(job).isPresent());
    }

    /** Returns why a worker's storage or link excludes it from a job, or empty if they do not. */
    Optional<Unsuitability> forStorageOrLink(JobId job, WorkerId worker) {
        return unsuitable.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(unsuitable.getOrDefault(job, Map.of()).get(worker));
    }

    /**
     * Returns commands that take queued attempts back from unavailable workers, and from workers that their storage or
     * link excludes from the job. A planning attempt is taken back from the latter even if it has started, because it
     * gets no speculative attempt and the whole job waits for it.
     */
    public List<Command.ReleaseAttempt> releases(ClusterState state) {
        List<Command.ReleaseAttempt> releases = new ArrayList<>(availability.releases(state));
        unsuitable.values().stream()
                .flatMap(excluded -> excluded.keySet().stream())
                .distinct()
                .filter(worker -> !availability.unavailable().containsKey(worker))
                .flatMap(worker -> state.worker(worker).stream())
                .flatMap(worker -> worker.liveById().stream())
                .filter(attempt -> Availability.isQueued(attempt)
                        || attempt.id().task().kind() == TaskKind.PLAN
                        || mayHang(state, attempt))
                .filter(attempt -> Availability.isWithinLossBudget(state, attempt))
                .forEach(attempt -> forStorageOrLink(
                                attempt.id().task().job(), attempt.worker().worker())
                        .ifPresent(reason -> releases.add(new Command.ReleaseAttempt(
                                attempt.id(),
                                attempt.worker(),
                                new ReleaseReason.WorkerUnsuitable(
                                        attempt.worker().worker(), reason)))));
        return releases;
    }

    /**
     * Returns whether an attempt needs a directory that its worker cannot use. A cleanup is left there, because it may
     * have to run on that worker.
     */
    private boolean mayHang(ClusterState state, Attempt attempt) {
        return attempt.task().kind() != TaskKind.ABORT
                && !attempt.holdsCommitRight()
                && state.job(attempt.id().task().job()).stream()
                        .flatMap(this::directoryOutagesOf)
                        .anyMatch(outage ->
                                outage.worker().equals(attempt.worker().worker()));
    }

    private static boolean concernsWorker(ClusterState state, FailedAttempt failed) {
        Failure.Kind kind = failed.failure().kind();
        boolean isOthersFault = kind == Failure.Kind.FETCH || kind == Failure.Kind.EXECUTOR_LOST;
        long failedMillis =
                state.attempt(failed.attempt()).map(Attempt::endedMillis).orElse(Long.MAX_VALUE);
        // A worker that is repaired and restarted keeps its epoch if it has outputs.
        // An unshared path says nothing about jobs with other paths.
        return !isOthersFault
                && kind != Failure.Kind.UNSHARED
                && state.trusted(failed.worker())
                        .filter(worker -> worker.sinceMillis() <= failedMillis)
                        .isPresent();
    }

    /** Returns the failed attempt if another worker has committed its task. */
    private static Optional<Attempt> succeededElsewhere(ClusterState state, FailedAttempt failed) {
        TaskId id = failed.attempt().task();
        return state.task(id)
                .flatMap(Task::committed)
                .filter(winner ->
                        !winner.worker().worker().equals(failed.worker().worker()))
                .flatMap(winner -> state.attempt(failed.attempt()));
    }

    private static boolean isRecentInDroppedStep(ClusterState state, Job job, FailedAttempt failed, long nowMillis) {
        return job.state().isWorking()
                && state.task(failed.attempt().task()).isEmpty()
                && job.history().stream()
                        .anyMatch(entry -> nowMillis - entry.timeMillis() <= CLUSTER_MILLIS
                                && entry.event() instanceof JobHistoryEvent.AttemptEnded ended
                                && ended.attempt().equals(failed.attempt()));
    }

    private static Exclusion decide(
            ClusterState state,
            Map<JobId, Map<WorkerId, Set<TaskId>>> evidence,
            Map<WorkerId, Set<JobId>> recentJobs,
            Availability availability) {
        long active = state.workers().stream().filter(availability::getsTasks).count();
        Map<WorkerId, ExclusionReason> everywhere = new TreeMap<>();
        for (Map.Entry<WorkerId, Set<JobId>> each : worst(recentJobs, MIN_JOBS, active / 2)) {
            everywhere.put(
                    each.getKey(),
                    new ExclusionReason.FailedJobs(each.getValue().size(), CLUSTER_MILLIS));
        }
        Map<JobId, Map<WorkerId, ExclusionReason>> byJob = new LinkedHashMap<>();
        evidence.forEach((job, byWorker) -> {
            byWorker.keySet().removeAll(everywhere.keySet());
            Map<WorkerId, ExclusionReason> excluded = new TreeMap<>();
            long max = active / 2 - everywhere.size();
            worst(byWorker, MIN_TASKS_PER_JOB, max)
                    .forEach(each -> excluded.put(each.getKey(), reason(state, job, each.getValue())));
            if (!excluded.isEmpty()) {
                byJob.put(job, excluded);
            }
        });
        return new Exclusion(everywhere, byJob, availability);
    }

    /**
     * Returns up to {@code max} workers that have at least {@code min} items of evidence, in descending order of
     * evidence.
     */
    private static <T> List<Map.Entry<WorkerId, Set<T>>> worst(Map<WorkerId, Set<T>> evidence, int min, long max) {
        List<Map.Entry<WorkerId, Set<T>>> worst = new ArrayList<>(evidence.entrySet());
        worst.removeIf(each -> each.getValue().size() < min);
        worst.sort(Comparator.comparingInt(
                        (Map.Entry<WorkerId, Set<T>> each) -> -each.getValue().size())
                .thenComparing(Map.Entry::getKey));
        return worst.subList(0, (int) Math.min(worst.size(), Math.max(0, max)));
    }

    private static ExclusionReason reason(ClusterState state, JobId job, Set<TaskId> tasks) {
        boolean areAllKnown = tasks.stream().allMatch(id -> state.task(id).isPresent());
        return new ExclusionReason.FailedTasks(job, List.copyOf(tasks), areAllKnown);
    }

    /** Returns why a worker is excluded from a job, or empty if it is not.  */
    public Optional<ExclusionReason> from(JobId job, WorkerId worker) {
        return unavailable(worker)
                .or(() -> forStorageOrLink(job, worker).map(ExclusionReason.Unsuitable::new))
                .or(() -> forFailures(job, worker));
    }

    /** Like {@link #from}, but ignores whether the worker is available. */
    public Optional<ExclusionReason> forFailures(JobId job, WorkerId worker) {
        Optional<ExclusionReason> fromAll = fromAll(worker);
        return fromAll.isPresent() || byJob.isEmpty()
                ? fromAll
                : Optional.ofNullable(byJob.getOrDefault(job, Map.of()).get(worker));
    }

    private Optional<ExclusionReason> unavailable(WorkerId worker) {
        return Optional.ofNullable(availability.unavailable().get(worker)).map(ExclusionReason.Unavailable::new);
    }

    /** Returns why failures exclude a worker from all jobs, or empty if they do not. */
    public Optional<ExclusionReason> fromAll(WorkerId worker) {
        return Optional.ofNullable(everywhere.get(worker));
    }

    /** Returns all reasons for which a worker is excluded. */
    public List<ExclusionReason> reasons(Worker worker) {
        List<ExclusionReason> reasons = new ArrayList<>();
        unavailable(worker.id()).ifPresent(reasons::add);
        fromAll(worker.id()).ifPresent(reasons::add);
        unsuitable
                .keySet()
                .forEach(job -> forStorageOrLink(job, worker.id())
                        .map(ExclusionReason.Unsuitable::new)
                        .ifPresent(reasons::add));
        byJob.values().stream()
                .flatMap(excluded -> Stream.ofNullable(excluded.get(worker.id())))
                .forEach(reasons::add);
        return reasons;
    }

    Availability availability() {
        return availability;
    }

    DiskSpace diskSpace() {
        return availability.diskSpace();
    }
}
