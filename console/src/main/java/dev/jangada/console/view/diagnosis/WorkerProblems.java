package dev.jangada.console.view.diagnosis;

import dev.jangada.common.ShellWords;
import dev.jangada.console.view.Problems;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.policy.Exclusion;
import dev.jangada.core.report.Failure;
import dev.jangada.core.retry.FailedAttempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import dev.jangada.master.leader.HangingWorkers;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.Phrases;
import dev.jangada.master.view.WorkerView;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Severity;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Finds problems of the workers: lost, flapping or excluded workers, full disks, and the absence of usable workers. */
final class WorkerProblems {
    private static final long MISSED_MILLIS = 24 * 3_600_000L;

    private WorkerProblems() {}

    static List<Problem> all(ClusterState state, SoftState soft, List<MasterInfo> masters, long nowMillis) {
        List<Problem> problems = new ArrayList<>();
        if (state.workers().stream().noneMatch(worker -> worker.state() == WorkerState.ACTIVE)) {
            problems.add(none(state, soft));
        } else if (state.workers().stream().noneMatch(soft.availability()::getsTasks)) {
            problems.add(Problems.of(
                    EventKind.NO_WORKERS,
                    "worker",
                    "No worker can run tasks, because the disk of every active worker is full. Jobs are waiting."
                            + DiskUse.on(state, state.workers()),
                    "Free disk space, or cancel a job to delete its files:",
                    "jangada jobs list"));
        }
        WorkerLosses losses = new WorkerLosses(state, nowMillis);
        losses.sharedCause().ifPresent(problems::add);
        Exclusion exclusion = Exclusion.of(state, nowMillis, soft.availability());
        Map<WorkerId, String> excludedFromJobs = excludedFromJobs(state, exclusion);
        for (Worker worker : state.workers()) {
            int lost = losses.alone("worker/" + worker.id());
            if (lost >= WorkerLosses.REPEATED && !worker.isDrained()) {
                problems.add(flapping(worker, lost));
            } else {
                lost(worker, masters, nowMillis)
                        .map(problem -> orRevoked(problem, worker, state))
                        .ifPresent(problems::add);
            }
            if (worker.isTrusted()) {
                soft.metrics(worker.id())
                        .map(WorkerMetrics::getResources)
                        .filter(ResourceUse::isDiskFull)
                        .ifPresent(disk -> problems.add(Problems.drain(
                                EventKind.DISK_FULL,
                                worker.id(),
                                "The disk of worker " + worker.id() + " is full: " + Problems.freeSpace(disk) + "."
                                        + DiskUse.on(state, List.of(worker)),
                                (soft.availability().getsTasks(worker)
                                                ? "Tasks that write there may fail."
                                                : "It gets no tasks while the disk is full.")
                                        + " Free space on the disk of "
                                        + worker.profile().directory() + ".",
                                "To keep it out of service:")));
                soft.metrics(worker.id())
                        .flatMap(HangingWorkers::reason)
                        .ifPresent(reason -> problems.add(
                                hanging(worker, reason, soft.availability().getsTasks(worker))));
                exclusion
                        .fromAll(worker.id())
                        .map(why -> CauseText.PLAIN.of(why) + ".")
                        .or(() -> Optional.ofNullable(excludedFromJobs.get(worker.id())))
                        .ifPresent(why -> problems.add(Problems.drain(
                                EventKind.WORKER_EXCLUDED,
                                worker.id(),
                                "Worker " + worker.id() + " is " + why,
                                "The exclusion expires automatically.",
                                "If the machine is broken, drain the worker:")));
            }
        }
        return problems;
    }

    /**
     * Returns the workers that a live job excludes because of environment failures, such as unreachable storage, each
     * with the reason. Failures of user code are not cluster problems.
     */
    private static Map<WorkerId, String> excludedFromJobs(ClusterState state, Exclusion exclusion) {
        Map<WorkerId, String> excluded = new HashMap<>();
        for (Job job : state.liveJobs()) {
            for (FailedAttempt failed : job.recentFailures()) {
                WorkerId worker = failed.worker().worker();
                if (failed.failure().kind() == Failure.Kind.ENVIRONMENT) {
                    exclusion
                            .forFailures(job.id(), worker)
                            .ifPresent(why -> excluded.put(
                                    worker, CauseText.PLAIN.of(why) + "." + ConnectivityProblems.lastFailure(failed)));
                }
            }
        }
        return excluded;
    }

    private static Problem hanging(Worker worker, Unavailability reason, boolean getsTasks) {
        boolean isDisk = reason == Unavailability.DISK_HANGS;
        return Problems.drain(
                isDisk ? EventKind.DISK_SLOW : EventKind.WORKER_EXCLUDED,
                worker.id(),
                "Worker " + worker.id() + " answers, but " + CauseText.of(reason) + ".",
                (getsTasks ? "Its tasks wait." : "It gets no tasks meanwhile.")
                        + (isDisk
                                ? " Check the disk of " + worker.profile().directory() + ", and its other disks."
                                : " Check whether that process is stopped, or its host is short of memory."),
                "To keep it out of service:");
    }

    /** Describes a flapping worker. Draining is suggested only for an active worker, since no other can be drained. */
    private static Problem flapping(Worker worker, int losses) {
        String message = "Worker " + worker.id() + " is flapping: it was lost " + losses
                + " times in 15 minutes while no other worker was.";
        String advice = "Check its log, and the memory and network of its host.";
        return worker.state() == WorkerState.ACTIVE
                ? Problems.drain(
                        EventKind.WORKER_FLAPPING,
                        worker.id(),
                        message,
                        advice,
                        "Until the cause is fixed, you can keep tasks away from it:")
                : Problems.of(EventKind.WORKER_FLAPPING, "worker/" + worker.id(), message, advice, "");
    }

    private static Problem none(ClusterState state, SoftState soft) {
        Optional<Worker> drained = state.workers().stream()
                .filter(worker -> WorkerView.isResumable(worker, soft))
                .findFirst();
        return Problems.of(
                EventKind.NO_WORKERS,
                "worker",
                "No worker can run tasks, so jobs are waiting.",
                drained.isPresent() ? "Start one, or resume one that was drained:" : "Start one:",
                drained.map(worker -> "jangada workers resume " + ShellWords.quote(worker.id()))
                        .orElse("jangada worker --id ID --directory DIR"));
    }

    /**
     * Describes a lost worker. After the worker is retired it no longer degrades the cluster, but it is listed for a
     * day. A preemptible worker is expected to vanish, and never degrades the cluster.
     */
    private static Optional<Problem> lost(Worker worker, List<MasterInfo> masters, long nowMillis) {
        if (worker.isTrusted() || worker.loss().isEmpty() || nowMillis - worker.sinceMillis() > MISSED_MILLIS) {
            return Optional.empty();
        }
        String message = "Worker " + worker.id() + " is lost, with its "
                + Phrases.count(worker.profile().slots(), "slot")
                + (worker.neededOutputs() > 0
                        ? " and " + Phrases.count(worker.neededOutputs(), "finished output") + " at risk: "
                        : ": ")
                + CauseText.of(worker.loss().get()) + ".";
        if (worker.profile().isPreemptible()) {
            String advice = "It is preemptible, so jobs do not need it to return. Any new worker can replace it.";
            return Optional.of(
                    Problems.of(EventKind.WORKER_LOST, "worker/" + worker.id(), message, advice, "").toBuilder()
                            .setSeverity(Severity.NOTICE)
                            .build());
        }
        // The master cannot work out the right command by itself, so a configured one is preferred.
        String restart = Problems.restartCommand(masters, worker.id().value());
        Problem lost = Problems.of(
                EventKind.WORKER_LOST,
                "worker/" + worker.id(),
                message,
                "If it is only cut off, it rejoins automatically once it reaches the leader. If it "
                        + "has stopped, start it again"
                        + (restart.isEmpty() ? ", with its other options as before:" : ":"),
                restart.isEmpty()
                        ? "jangada worker --id " + ShellWords.quote(worker.id()) + " --directory "
                                + ShellWords.quote(worker.profile().directory())
                        : restart);
        return Optional.of(
                worker.state() != WorkerState.GONE
                        ? lost
                        : lost.toBuilder().setSeverity(Severity.NOTICE).build());
    }

    /**
     * Changes the advice for a worker that was lost right after its certificate was revoked, because a restart would
     * not help.
     */
    private static Problem orRevoked(Problem lost, Worker worker, ClusterState state) {
        long revoked = state.revokedBefore(lost.getSubject());
        return revoked == 0 || worker.sinceMillis() - revoked > TimeUnit.MINUTES.toMillis(1)
                ? lost
                : lost.toBuilder()
                        .setMessage(lost.getMessage() + " Its certificate is revoked.")
                        .setRemedy("Its tasks run on the next free slots. To bring the worker back, issue a new"
                                + " certificate:")
                        .setCommand("jangada security issue worker " + ShellWords.quote(worker.id()) + " --ca DIR")
                        .build();
    }

    /** Describes the cost of losing the worker that holds the most work. */
    static Optional<String> margin(List<Worker> active) {
        return active.stream()
                .max(Comparator.comparingInt(
                        worker -> worker.neededOutputs() + worker.live().size()))
                .map(worker -> {
                    int again = worker.neededOutputs() + worker.live().size();
                    return active.size() == 1
                            ? "Losing the only worker, " + worker.id() + ", makes all jobs wait."
                            : again == 0
                                    ? "Losing a worker would lose its slots but no work."
                                    : "Losing worker " + worker.id() + " would cost the most: at least "
                                            + Phrases.count(again, "task") + " would run again.";
                });
    }
}
