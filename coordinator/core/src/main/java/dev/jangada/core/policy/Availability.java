package dev.jangada.core.policy;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.policy.link.FailedLink;
import dev.jangada.core.policy.link.LinkSpeeds;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.retry.FailedAttempt;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Determines which workers get no tasks because their disk is full, they cannot work, or their links are down.
 * Immutable.
 *
 * <p>No link between two available workers is known to be down, and failed links alone never remove the last worker.
 * During a network partition, a job therefore runs on one side.
 *
 * <p>When workers cannot reach each other, only reports from the side that gets tasks count. Otherwise:
 *
 * <ol>
 *   <li>A reduce on w1 reports the outputs of w2 as lost, and they are recomputed on w1.
 *   <li>A reduce on w2 reports the outputs of w1 as lost, and they are recomputed on w2.
 *   <li>The job repeats its maps until its loss budget is exhausted.
 * </ol>
 */
public final class Availability {
    /** All workers are available. */
    public static final Availability ALL =
            new Availability(List.of(), Map.of(), Map.of(), List.of(), DiskSpace.UNKNOWN, List.of(), Map.of());

    /** If every disk is nearly full, workers with at least this much free space still get tasks. */
    public static final long LAST_RESORT_BYTES = 16L << 20;

    private static final int FAILURES_TO_DISTRUST = 2;

    private final List<FailedLink> failedLinks;
    private final Map<WorkerId, Set<WorkerId>> conflicts;
    private final Map<WorkerId, Unavailability> unavailable;
    private final List<StorageOutage> storageOutages;
    private final DiskSpace diskSpace;
    private final List<DirectoryTable.Outage> directoryOutages;
    private final Map<WorkerId, Integer> slowLinks;

    private Availability(
            List<FailedLink> failedLinks,
            Map<WorkerId, Set<WorkerId>> conflicts,
            Map<WorkerId, Unavailability> unavailable,
            List<StorageOutage> storageOutages,
            DiskSpace diskSpace,
            List<DirectoryTable.Outage> directoryOutages,
            Map<WorkerId, Integer> slowLinks) {
        this.directoryOutages = List.copyOf(directoryOutages);
        this.slowLinks = Collections.unmodifiableMap(slowLinks);
        this.diskSpace = diskSpace;
        this.storageOutages = List.copyOf(storageOutages);
        this.failedLinks = List.copyOf(failedLinks);
        this.conflicts = conflicts;
        this.unavailable = Collections.unmodifiableMap(unavailable);
    }

    /**
     * Computes the availability of the active workers in {@code state}.
     *
     * @param fullDisks the free bytes of each worker whose disk counts as full
     * @param staleAddresses the workers that advertise an address that they no longer have; a failed link is their
     *     fault
     * @param hanging the workers that answer but cannot work; they get tasks only if no other worker does
     */
    public static Availability of(
            ClusterState state,
            List<FailedLink> failedLinks,
            Map<WorkerId, Long> fullDisks,
            Set<WorkerId> staleAddresses,
            Map<WorkerId, Unavailability> hanging) {
        if (failedLinks.isEmpty() && fullDisks.isEmpty() && hanging.isEmpty()) {
            return ALL;
        }
        Map<WorkerId, Integer> slots = new TreeMap<>();
        for (Worker worker : state.workers()) {
            if (worker.state() == WorkerState.ACTIVE) {
                slots.put(worker.id(), worker.profile().slots());
            }
        }
        Map<WorkerId, Unavailability> unavailable = new TreeMap<>();
        boolean areAllFull = fullDisks.keySet().containsAll(slots.keySet());
        fullDisks.forEach((worker, free) -> {
            if (!(areAllFull && free >= LAST_RESORT_BYTES) && slots.remove(worker) != null) {
                unavailable.put(worker, Unavailability.DISK_FULL);
            }
        });
        if (!hanging.keySet().containsAll(slots.keySet())) {
            hanging.forEach((worker, reason) -> {
                if (slots.remove(worker) != null) {
                    unavailable.put(worker, reason);
                }
            });
        }
        Map<WorkerId, Set<WorkerId>> conflicts = conflicts(failedLinks);
        List<WorkerId> order = byPreference(slots, conflicts, failing(state));
        order.sort(Comparator.comparing(staleAddresses::contains));
        // The largest set without conflicts is NP-hard to find. The greedy choice is exact for a clean partition.
        for (WorkerId worker : order) {
            if (!unavailable.containsKey(worker)) {
                conflicts.getOrDefault(worker, Set.of()).stream()
                        .filter(slots::containsKey)
                        .forEach(other -> unavailable.put(other, Unavailability.CUT_OFF));
            }
        }
        return new Availability(failedLinks, conflicts, unavailable, List.of(), DiskSpace.UNKNOWN, List.of(), Map.of());
    }

    /** Returns a copy with these storage outages. They exclude workers only from the jobs that they affect. */
    public Availability with(List<StorageOutage> outages) {
        return outages.isEmpty() && storageOutages.isEmpty()
                ? this
                : new Availability(
                        failedLinks, conflicts, unavailable, outages, diskSpace, directoryOutages, slowLinks);
    }

    /** Returns a copy with these measurements of free disk space. */
    public Availability with(DiskSpace space) {
        return new Availability(
                failedLinks, conflicts, unavailable, storageOutages, space, directoryOutages, slowLinks);
    }

    /** Returns a copy with the findings of {@link DirectoryTable} and {@link LinkSpeeds}. */
    public Availability with(List<DirectoryTable.Outage> outages, Map<WorkerId, Integer> slow) {
        return new Availability(failedLinks, conflicts, unavailable, storageOutages, diskSpace, outages, slow);
    }

    /** Returns the shared directories that workers cannot use. */
    public List<DirectoryTable.Outage> directoryOutages() {
        return directoryOutages;
    }

    /** Returns the speeds of the slow links in kbit/s, ordered by worker. */
    public Map<WorkerId, Integer> slowLinks() {
        return slowLinks;
    }

    /** Returns the policy that keeps large tasks from available workers with little free space. */
    public DiskSpace diskSpace() {
        return diskSpace;
    }

    /** Returns the storage locations that workers cannot reach. */
    public List<StorageOutage> storageOutages() {
        return storageOutages;
    }

    /**
     * Returns the workers to which each worker has a failed link. One failed direction is enough, because every worker
     * reads from every other.
     */
    private static Map<WorkerId, Set<WorkerId>> conflicts(List<FailedLink> failedLinks) {
        Map<WorkerId, Set<WorkerId>> conflicts = new TreeMap<>();
        for (FailedLink link : failedLinks) {
            link.to().worker().filter(to -> !to.equals(link.from())).ifPresent(to -> {
                conflicts.computeIfAbsent(link.from(), first -> new TreeSet<>()).add(to);
                conflicts.computeIfAbsent(to, first -> new TreeSet<>()).add(link.from());
            });
        }
        return conflicts;
    }

    /**
     * Orders workers by the number of slots that are lost if they are kept. Among equals, a worker whose tasks keep
     * failing comes last, because it may be cut off from the storage too. The id breaks remaining ties, so that a new
     * leader chooses the same side.
     */
    private static List<WorkerId> byPreference(
            Map<WorkerId, Integer> slots, Map<WorkerId, Set<WorkerId>> conflicts, Set<WorkerId> failing) {
        Map<WorkerId, Long> cost = new TreeMap<>();
        conflicts.forEach((worker, others) -> {
            if (slots.containsKey(worker)) {
                cost.put(
                        worker,
                        others.stream()
                                .mapToLong(other -> slots.getOrDefault(other, 0))
                                .sum());
            }
        });
        List<WorkerId> order = new ArrayList<>(cost.keySet());
        order.sort(Comparator.comparingLong((WorkerId worker) -> cost.getOrDefault(worker, 0L))
                .thenComparing(failing::contains)
                .thenComparing(Comparator.naturalOrder()));
        return order;
    }

    private static Set<WorkerId> failing(ClusterState state) {
        Map<WorkerId, Integer> failures = new TreeMap<>();
        for (Job job : state.liveJobs()) {
            for (FailedAttempt failed : job.recentFailures()) {
                if (failed.failure().kind() == Failure.Kind.ENVIRONMENT
                        && state.trusted(failed.worker()).isPresent()) {
                    failures.merge(failed.worker().worker(), 1, Integer::sum);
                }
            }
        }
        failures.values().removeIf(count -> count < FAILURES_TO_DISTRUST);
        return failures.keySet();
    }

    /** Returns the links that are down, including those to masters. */
    public List<FailedLink> failedLinks() {
        return failedLinks;
    }

    /** Returns the active workers that get no tasks, ordered by id. */
    public Map<WorkerId, Unavailability> unavailable() {
        return unavailable;
    }

    /** Returns whether {@code worker} is active and available. */
    public boolean getsTasks(Worker worker) {
        return worker.state() == WorkerState.ACTIVE && !unavailable.containsKey(worker.id());
    }

    /** Returns the worker that the report describes as unreachable, or empty for any other kind of report. */
    public static Optional<Worker> unreachableHolder(ClusterState state, Command.ReportOutputLost report) {
        boolean isOfCheckpoint = state.step(report.reader().task().step())
                .filter(step ->
                        step.spec().stored().contains(report.lost().task().step()))
                .isPresent();
        if (report.errorKind() != FetchErrorKind.UNREACHABLE || isOfCheckpoint) {
            return Optional.empty();
        }
        return state.attempt(report.lost())
                .filter(output -> !output.isStored())
                .flatMap(output -> state.trusted(output.worker()));
    }

    /**
     * Returns the command to propose for a worker's report of a failed fetch.
     *
     * <p>If the link is known to be down, a report from an available reader becomes {@code CUT_OFF} and needs no
     * confirmation, and a report from any other reader is dropped. Other reports are unchanged.
     */
    public Optional<Command.ReportOutputLost> filterReport(ClusterState state, Command.ReportOutputLost report) {
        Set<WorkerId> beyond = conflicts.getOrDefault(report.worker().worker(), Set.of());
        if (unreachableHolder(state, report)
                .filter(holder -> beyond.contains(holder.id()))
                .isEmpty()) {
            return Optional.of(report);
        }
        return state.trusted(report.worker())
                .filter(this::getsTasks)
                .map(reader -> new Command.ReportOutputLost(
                        report.reader(), report.worker(), report.lost(), FetchErrorKind.CUT_OFF, report.error()));
    }

    /**
     * Returns a report for each other holder that a reduce cannot reach, after {@link #filterReport} has believed it
     * about one. Otherwise each of its attempts would wait for one more holder, and spend its loss budget on that.
     *
     * @param isRunning tests whether the leader hears a worker. A silent one keeps its outputs, because it may return.
     */
    public List<Command.ReportOutputLost> impliedReports(
            ClusterState state, Command.ReportOutputLost report, Predicate<WorkerId> isRunning) {
        StepId step = report.reader().task().step();
        if (report.errorKind() != FetchErrorKind.CUT_OFF
                || !report.lost().task().step().equals(step)) {
            return List.of();
        }
        return conflicts.getOrDefault(report.worker().worker(), Set.of()).stream()
                .filter(isRunning)
                .flatMap(id -> state.worker(id).stream())
                .map(holder -> holder.outputs(step, TaskKind.MAP).stream()
                        .map(Attempt::id)
                        .toList())
                .filter(outputs -> !outputs.isEmpty() && !outputs.contains(report.lost()))
                .map(outputs -> new Command.ReportOutputLost(
                        report.reader(), report.worker(), Collections.min(outputs), report.errorKind(), ""))
                .toList();
    }

    /**
     * Returns commands that release the map and reduce attempts queued on unavailable workers, which would otherwise
     * fail one by one. Other attempts may still succeed, and are released only if their worker hangs.
     */
    public List<Command.ReleaseAttempt> releases(ClusterState state) {
        List<Command.ReleaseAttempt> releases = new ArrayList<>();
        unavailable.forEach((id, reason) -> {
            for (Attempt attempt : state.worker(id).map(Worker::liveById).orElse(List.of())) {
                if ((isQueued(attempt) || isHeldUp(attempt, reason)) && isWithinLossBudget(state, attempt)) {
                    ReleaseReason why = new ReleaseReason.WorkerUnavailable(id, reason);
                    releases.add(new Command.ReleaseAttempt(attempt.id(), attempt.worker(), why));
                }
            }
        });
        return releases;
    }

    private static boolean isHeldUp(Attempt attempt, Unavailability reason) {
        TaskKind kind = attempt.id().task().kind();
        if (kind == TaskKind.ABORT) {
            return false; // A cleanup may have to run on this worker.
        }
        // The silent executor may be that of another job. A map or reduce that it holds up gets a speculative attempt.
        boolean canSpeculate = kind == TaskKind.MAP || kind == TaskKind.REDUCE;
        return reason == Unavailability.DISK_HANGS || (reason == Unavailability.EXECUTOR_HANGS && !canSpeculate);
    }

    static boolean isQueued(Attempt attempt) {
        TaskKind kind = attempt.id().task().kind();
        return attempt.state() == AttemptState.ASSIGNED && (kind == TaskKind.MAP || kind == TaskKind.REDUCE);
    }

    static boolean isWithinLossBudget(ClusterState state, Attempt attempt) {
        int budget = state.job(attempt.id().task().job())
                .map(job -> job.spec().options().lossBudget())
                .orElse(0);
        return attempt.task().releases() + 1 < budget;
    }
}
