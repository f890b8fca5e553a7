package dev.jangada.core.policy;

import dev.jangada.core.Limits;
import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Selects the finished jobs and departed workers to remove from the state. Times are wall clock milliseconds.
 *
 * @param minJobs the number of finished jobs that are kept regardless of age
 * @param jobsKeptMillis how long further finished jobs are kept, unless there are more than {@code maxJobs}
 * @param maxJobs the maximum number of finished jobs
 * @param maxBytes the share of {@link Limits#STATE_BYTES} that finished jobs may use; each attempt counts as
 *     {@value #ATTEMPT_BYTES} bytes
 * @param fencedKeptMillis how long a worker stays fenced before it is retired
 */
public record Retention(int minJobs, long jobsKeptMillis, int maxJobs, long maxBytes, long fencedKeptMillis) {
    /** The approximate heap size of an attempt in a master. */
    static final int ATTEMPT_BYTES = 256;

    /** Lets a waiting client see how its job ended, even if the leader changes at that moment. */
    static final long MIN_RETENTION_MILLIS = 30_000;

    /** How long a departed worker stays in the state. */
    static final long DEPARTED_KEPT_MILLIS = 24 * 3_600_000L;

    /** The maximum number of departed workers in the state. */
    static final int MAX_DEPARTED = 1_000;

    /**
     * Keeps the last 200 jobs and all jobs of the last hour, up to 2,000 and fewer if they are large. Retires workers
     * that have been fenced for 10 minutes.
     */
    public static final Retention DEFAULT = new Retention(200, 3_600_000, 2_000, Limits.STATE_BYTES / 2, 600_000);

    /** Returns commands that forget old jobs and retire drained or long-fenced workers. */
    public List<Command> expired(ClusterState state, long nowMillis) {
        List<Command> commands = new ArrayList<>();
        forget(state, nowMillis, commands);
        for (Worker worker : state.workers()) {
            boolean unused = worker.live().isEmpty() && worker.neededOutputs() == 0;
            boolean goes = switch (worker.state()) {
                case ACTIVE, GONE -> false;
                case DRAINING -> unused;
                case FENCED -> nowMillis - worker.sinceMillis() > fencedKeptMillis;
            };
            if (goes) {
                commands.add(new Command.RetireWorker(worker.id()));
            }
        }
        return commands;
    }

    /**
     * Returns commands that forget workers, oldest first: those that left over a day ago, and all but the latest 1,000.
     *
     * @param isAttached whether a worker has a session; such a worker is kept, so that a drained one stays drained
     */
    public static List<Command.ForgetWorker> departed(
            ClusterState state, Predicate<WorkerId> isAttached, long nowMillis) {
        List<Worker> departed = state.workers().stream()
                .filter(worker -> !worker.isTrusted() && !isAttached.test(worker.id()))
                .sorted(Comparator.comparingLong(Worker::sinceMillis))
                .toList();
        List<Command.ForgetWorker> commands = new ArrayList<>();
        for (Worker worker : departed) {
            boolean isOld = nowMillis - worker.sinceMillis() > DEPARTED_KEPT_MILLIS;
            if (isOld || departed.size() - commands.size() > MAX_DEPARTED) {
                commands.add(new Command.ForgetWorker(worker.ref()));
            }
        }
        return commands;
    }

    private void forget(ClusterState state, long nowMillis, List<Command> commands) {
        List<Job> byEnd = new ArrayList<>();
        long bytes = 0;
        for (Job job : state.jobs()) {
            if (job.isEnded()) {
                byEnd.add(job);
                bytes += bytesOf(job);
            }
        }
        int ended = byEnd.size();
        if (ended <= minJobs && bytes <= maxBytes) {
            return;
        }
        byEnd.sort(Comparator.comparingLong(Job::endedMillis));
        for (int i = 0; i < ended; i++) {
            Job job = byEnd.get(i);
            long age = nowMillis - job.endedMillis();
            boolean isOld = ended - i > minJobs && (age > jobsKeptMillis || ended - i > maxJobs);
            if (isOld || (bytes > maxBytes && age > MIN_RETENTION_MILLIS)) {
                commands.add(new Command.ForgetJob(job.id()));
                bytes -= bytesOf(job);
            }
        }
    }

    private static long bytesOf(Job job) {
        long attempts =
                job.steps().stream().mapToLong(step -> step.counts().started()).sum();
        return job.stateBytes() + ATTEMPT_BYTES * attempts;
    }
}
