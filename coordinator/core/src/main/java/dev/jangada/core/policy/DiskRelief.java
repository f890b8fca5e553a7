package dev.jangada.core.policy;

import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.ResourceLedger;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps the outputs of jobs from blocking the cluster. Mutable and owned by the leader loop.
 *
 * <p>A worker is <i>short of space</i> if its disk is full, or if outputs take the space of a task that no worker can
 * run. It then stores its outputs ({@link Uploads}) and deletes their files ({@link SpareFiles}). If that does not
 * help, the job that holds the most space is stopped. No job is stopped for a disk that something else has filled.
 */
public final class DiskRelief {
    /** Covers a late measurement, the deletion of a job's files, and the restart of a worker that has space. */
    static final long BLOCKED_WAIT_MILLIS = 30_000;

    /** The wait for uploads of which none finishes, as during an outage of the storage. */
    static final long UPLOAD_WAIT_MILLIS = 15 * 60_000;

    /**
     * Jobs have filled a disk if their outputs make up 1/N of the space that it has lost. The rest may be theirs too,
     * such as a staging directory.
     */
    private static final int SHARE_OF_LOSS = 4;

    /** A disk that is already full when this leader first sees it is assumed to have had 1/N of its size free. */
    private static final int ASSUMED_ROOM = 5;

    private static final long NEVER = Long.MAX_VALUE;

    private Map<DiskId, History> histories = Map.of();

    /** A worker's latest measurement of its disk. */
    public record Measurement(long sizeBytes, long freeBytes, boolean isFull) {}

    /**
     * What the leader has to do.
     *
     * @param shortOfSpace the workers that should store their outputs and delete their spare files
     * @param reclaim the command that stops a job, if one is due
     */
    public record Advice(Set<WorkerId> shortOfSpace, Optional<Command.ReclaimDisk> reclaim) {}

    /** Workers on one host whose disks have the same size are taken to share one disk. */
    private record DiskId(String hostId, long sizeBytes) {}

    /**
     * What the leader remembers of a disk.
     *
     * @param roomBytes the most space that jobs have had there since it was last unused
     * @param sinceMillis the time from which it has blocked tasks, with {@code heldBytes} of outputs and no attempts;
     *     otherwise {@link #NEVER}
     */
    private record History(long roomBytes, long heldBytes, long sinceMillis) {}

    /** Ready tasks that no worker has the space for, and the free space with which {@code worker} would run one. */
    private record Blocked(JobId job, WorkerId worker, long wantedBytes) {}

    /** Takes note of the latest measurements, and returns what to do. Call it about once per second. */
    public Advice update(
            ClusterState state, Availability availability, Map<WorkerId, Measurement> measured, long nowMillis) {
        Map<DiskId, List<Worker>> disks = new LinkedHashMap<>();
        for (Worker worker : state.workers()) {
            Measurement disk = measured.get(worker.id());
            if (disk != null && worker.state() == WorkerState.ACTIVE) {
                disks.computeIfAbsent(
                                new DiskId(worker.profile().hostId(), disk.sizeBytes()), first -> new ArrayList<>())
                        .add(worker);
            }
        }
        Map<WorkerId, List<Blocked>> blocked = blocked(state, availability);
        Map<DiskId, History> latest = new LinkedHashMap<>();
        Set<WorkerId> shortOfSpace = new TreeSet<>();
        List<Command.ReclaimDisk> due = new ArrayList<>();
        disks.forEach((id, workers) -> {
            Disk disk = Disk.of(state, workers, measured, blocked);
            History history = disk.after(Optional.ofNullable(histories.get(id)), nowMillis);
            latest.put(id, history);
            if (disk.space().isFull() || !disk.unblocks().isEmpty()) {
                workers.forEach(worker -> shortOfSpace.add(worker.id()));
            }
            disk.reclaim(state, history, nowMillis).ifPresent(due::add);
        });
        // One job at a time: its files may be what fills the other disks too.
        Optional<Command.ReclaimDisk> reclaim = due.stream()
                .max(Comparator.comparingLong(Command.ReclaimDisk::heldBytes))
                .filter(command -> state.format() >= LogFormat.SECOND);
        if (reclaim.isPresent()) {
            latest.replaceAll((id, old) -> new History(old.roomBytes(), old.heldBytes(), NEVER));
        }
        histories = latest;
        return new Advice(shortOfSpace, reclaim);
    }

    private static Map<WorkerId, List<Blocked>> blocked(ClusterState state, Availability availability) {
        List<Worker> usable = state.workers().stream()
                .filter(worker -> availability.getsTasks(worker) || isTooFull(availability, worker))
                .toList();
        Map<WorkerId, List<Blocked>> blocked = new LinkedHashMap<>();
        for (Job job : state.liveJobs()) {
            for (Stage stage : job.stages()) {
                // A cleanup runs even on a full disk.
                if (stage.count(TaskState.READY) > 0
                        && stage.kind() != TaskKind.ABORT
                        && state.isAssignable(job, stage.kind())) {
                    blocked(state, availability, usable, job, stage)
                            .forEach(each -> blocked.computeIfAbsent(each.worker(), first -> new ArrayList<>())
                                    .add(each));
                }
            }
        }
        return blocked;
    }

    /** Returns an entry for each worker that could run a task of the stage, or none if one of them has the space. */
    private static List<Blocked> blocked(
            ClusterState state, Availability availability, List<Worker> usable, Job job, Stage stage) {
        List<Blocked> blocked = new ArrayList<>();
        for (Worker worker : usable) {
            if (ResourceLedger.unmet(state.needs(stage.id(0)), Stream.of(worker))
                    .isEmpty()) {
                long wanted = Math.max(
                        isTooFull(availability, worker) ? Availability.LAST_RESORT_BYTES : 0,
                        availability
                                .diskSpace()
                                .shortage(job.currentStep(), worker)
                                .map(DiskSpace.Shortage::neededBytes)
                                .orElse(0L));
                if (wanted == 0) {
                    return List.of();
                }
                blocked.add(new Blocked(job.id(), worker.id(), wanted));
            }
        }
        return blocked;
    }

    private static boolean isTooFull(Availability availability, Worker worker) {
        return availability.unavailable().get(worker.id()) == Unavailability.DISK_FULL;
    }

    /**
     * A disk at one moment.
     *
     * @param unblocks the jobs that wait for space, and that would have it here without the outputs of {@code holders}
     */
    private record Disk(
            List<Worker> workers, Measurement space, List<DiskHolder> holders, long heldBytes, Set<JobId> unblocks) {

        static Disk of(
                ClusterState state,
                List<Worker> workers,
                Map<WorkerId, Measurement> measured,
                Map<WorkerId, List<Blocked>> blocked) {
            Measurement space = workers.stream()
                    .flatMap(worker -> Stream.ofNullable(measured.get(worker.id())))
                    .min(Comparator.comparingLong(Measurement::freeBytes))
                    .orElseThrow();
            List<DiskHolder> holders = DiskHolder.on(state, workers);
            long held = holders.stream().mapToLong(DiskHolder::bytes).sum();
            Set<JobId> unblocks = new LinkedHashSet<>();
            workers.stream()
                    .flatMap(worker -> blocked.getOrDefault(worker.id(), List.of()).stream())
                    .filter(task -> held > 0 && task.wantedBytes() - held <= space.freeBytes())
                    .forEach(task -> unblocks.add(task.job()));
            return new Disk(workers, space, holders, held, unblocks);
        }

        History after(Optional<History> before, long nowMillis) {
            boolean isIdle = workers.stream().allMatch(worker -> worker.live().isEmpty());
            long roomBefore =
                    before.map(History::roomBytes).orElse(space.isFull() ? space.sizeBytes() / ASSUMED_ROOM : 0);
            long room =
                    isIdle && heldBytes == 0 ? space.freeBytes() : Math.max(roomBefore, space.freeBytes() + heldBytes);
            long since = before.filter(old -> old.heldBytes() == heldBytes)
                    .map(old -> Math.min(old.sinceMillis(), nowMillis))
                    .orElse(nowMillis);
            return new History(room, heldBytes, isIdle && !unblocks.isEmpty() ? since : NEVER);
        }

        Optional<Command.ReclaimDisk> reclaim(ClusterState state, History history, long nowMillis) {
            long wait = holders.stream().anyMatch(DiskHolder::canStore) ? UPLOAD_WAIT_MILLIS : BLOCKED_WAIT_MILLIS;
            boolean isFilledByJobs = heldBytes >= (history.roomBytes() - space.freeBytes()) / SHARE_OF_LOSS;
            if (history.sinceMillis() > nowMillis - wait || !isFilledByJobs) {
                return Optional.empty();
            }
            DiskHolder largest = holders.get(0);
            Job job = state.job(largest.job()).orElseThrow();
            boolean blocksOthers = !unblocks.equals(Set.of(job.id()));
            // The check of a resume may wait for this disk. Its job keeps its work as long as no other job waits.
            return job.isSuspended() && !blocksOthers
                    ? Optional.empty()
                    : Optional.of(
                            new Command.ReclaimDisk(job.id(), workers.get(0).id(), largest.bytes(), blocksOthers));
        }
    }
}
