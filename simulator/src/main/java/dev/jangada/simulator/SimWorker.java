package dev.jangada.simulator;

import dev.jangada.protocol.v1.Amounts;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import dev.jangada.simulator.model.DataPlane.RunFile;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.session.ResourcePool;
import dev.jangada.worker.session.WorkerCore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A simulated worker process and its disk. Several of them may use the same worker id. */
final class SimWorker extends SimProcess {
    private static final long START = 100 * EventQueue.MILLI;

    private final Simulation sim;
    private final String id;
    private final int slots;
    private final String hostId;
    private final Map<Output, RunFile> disk = new LinkedHashMap<>();
    private @Nullable SimSession session;
    private String incarnation = "";
    private boolean isGone;
    private boolean isDiskAway;
    private boolean isRejected;

    /** Identifies a run file by the epoch and the attempt that wrote it. */
    record Output(long epoch, String job, TaskStage stage, int task, int number) {
        static Output of(long epoch, AttemptRef attempt) {
            return new Output(epoch, attempt.getJob(), attempt.getStage(), attempt.getIndex(), attempt.getNumber());
        }
    }

    SimWorker(int node, String id, int slots, int hostId, Simulation sim) {
        super(node);
        this.sim = sim;
        this.id = id;
        this.slots = slots;
        this.hostId = "machine" + hostId;
    }

    String id() {
        return id;
    }

    String hostId() {
        return hostId;
    }

    int slots() {
        return slots;
    }

    @Nullable
    SimSession session() {
        return session;
    }

    /** Returns whether the worker has exited and will not restart by itself. */
    boolean isGone() {
        return isGone;
    }

    void start() {
        start(false);
    }

    private void start(boolean sameIncarnation) {
        markStarted();
        disk.values()
                .removeIf(file -> !IntStream.range(0, file.segments().size()).allMatch(file::isIntact));
        long keptEpoch = disk.keySet().stream().mapToLong(Output::epoch).max().orElse(0);
        disk.keySet().removeIf(output -> output.epoch() != keptEpoch);
        if (!sameIncarnation) {
            incarnation = id + "-" + node() + "-" + generation();
        }
        WorkerDetails details = WorkerDetails.newBuilder()
                .setAddress(Integer.toString(node()))
                .setHostId(hostId)
                .setDirectory(Integer.toString(node()))
                .setSlots(slots)
                .setVersion("sim")
                .setResources(Amounts.newBuilder().putAmounts("gpu", 2))
                .setPreemptible(sim.random().occurs(RandomFault.PREEMPTIBLE_WORKER, node(), generation(), 0))
                .build();
        ResourcePool resources = new ResourcePool(Map.of("gpu", 2L), List.of("0", "1"), Map.of());
        WorkerCore core = new WorkerCore(new WorkerCore.Identity(id, incarnation, details), "", resources);
        core.offer(
                keptEpoch,
                disk.keySet().stream()
                        .map(output -> AttemptNames.ref(output.job(), output.stage(), output.task(), output.number()))
                        .toList());
        session = new SimSession(this, core, sim);
        session.start();
    }

    /** Sets whether the disk is out of reach even for the other workers on its host. */
    void setDiskAway(boolean isAway) {
        isDiskAway = isAway;
    }

    boolean isDiskAway() {
        return isDiskAway;
    }

    /** Sets whether a firewall rejects the probes of its data port. */
    void setRejected(boolean isRejected) {
        this.isRejected = isRejected;
    }

    boolean isRejected() {
        return isRejected;
    }

    /** Destroys one in {@code share} of the files on the disk. */
    void loseFiles(int share) {
        sim.costs().damage(this);
        disk.keySet().removeIf(output -> (output.task() + generation()) % share == 0);
    }

    /** Like {@link #restart}, while other workers may live on and repeat its work. */
    void crash(long length, boolean sameIncarnation) {
        if (isAlive()) {
            sim.costs().crashed(this);
        }
        restart(length, sameIncarnation);
    }

    /** Kills the process and restarts it with its disk after {@code length} microseconds. */
    void restart(long length, boolean sameIncarnation) {
        if (!isAlive()) {
            return;
        }
        die("crash");
        sim.costs().away(this, START + length);
        long life = generation();
        sim.events().schedule(START + length, "start worker", () -> {
            if (!isAlive() && generation() == life && !isGone) {
                start(sameIncarnation);
            }
        });
    }

    /** Ends the process without restarting it, and discards its disk. */
    void leave(String why) {
        isGone = true;
        loseFiles(1);
        if (isAlive()) {
            die(why);
        }
    }

    private void die(String why) {
        sim.events().addToTrace(why, node());
        SimSession dead = session;
        session = null;
        markDead();
        sim.exits().died(this);
        if (dead != null) {
            dead.died();
        }
    }

    /** Starts a new process if the worker is not running. */
    void revive() {
        isGone = false;
        if (!isAlive()) {
            start(false);
        }
    }

    void store(Output output, RunFile file) {
        disk.put(output, file);
    }

    @Nullable
    RunFile find(Output output) {
        return disk.get(output);
    }

    /** Returns whether the worker is running in this epoch. */
    boolean serves(long epoch) {
        SimSession current = session;
        return current != null && current.core().token().getEpoch() == epoch;
    }

    void lose(Output output) {
        if (disk.remove(output) != null) {
            sim.costs().damage(this);
            sim.events().addToTrace("lost output", node());
        }
    }

    void discard(long epoch, AttemptRef output) {
        disk.remove(Output.of(epoch, output));
    }

    void deleteJob(long epoch, String job) {
        disk.keySet().removeIf(output -> output.epoch() == epoch && output.job().equals(job));
    }

    void deleteEpoch(long epoch) {
        disk.keySet().removeIf(output -> output.epoch() == epoch);
    }

    /** Returns whether all files on the disk are from {@code epoch}. */
    boolean keepsOnly(long epoch) {
        return disk.keySet().stream().allMatch(output -> output.epoch() == epoch);
    }

    /** Returns the jobs that have files on the disk. */
    List<String> jobsKept() {
        return disk.keySet().stream().map(Output::job).distinct().toList();
    }

    int outputs() {
        return disk.size();
    }
}
