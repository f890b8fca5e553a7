package dev.jangada.core.policy;

import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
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
 * Selects the jobs whose state is dropped. Times are wall clock ms, as in the state.
 *
 * @param minJobs how many ended jobs are kept in any case
 * @param jobsKeptMillis how long an ended job is kept at least, unless there are more than {@code jobsAtMost}
 * @param maxJobs how many ended jobs are kept at most
 * @param maxBytes what ended jobs hold of {@link Limits#STATE_BYTES} at most, so that new ones find room; an attempt
 *     counts {@value #ATTEMPT_BYTES}
 * @param fencedKeptMillis how long a worker stays fenced before it is retired
 */
public record Retention(int minJobs, long jobsKeptMillis, int maxJobs, long maxBytes, long fencedKeptMillis) {
    /** What an attempt takes in a master's memory, or a little less. */
    static final int ATTEMPT_BYTES = 256;

    /** Who waits for a job learns how it ended, though its leader was replaced at that moment. */
    static final long MIN_RETENTION_MILLIS = 30_000;

    /** How long a worker that has left stays in the state. */
    static final long DEPARTED_KEPT_MILLIS = 24 * 3_600_000L;

    /** How many such workers stay at most. */
    static final int MAX_DEPARTED = 1_000;

    /**
     * 200 jobs and those of the last hour, but no more than 2,000, and fewer if they are large; workers fenced for 10
     * minutes go.
     */
    public static final Retention DEFAULT = new Retention(200, 3_600_000, 2_000, Limits.STATE_BYTES / 2, 600_000);

    /** The jobs to forget, and the workers to retire. */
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
     * The workers to forget, oldest first: those that left a day ago, and all but the latest 1,000.
     *
     * @param isAttached whether a worker has a session; a drained worker that has one must stay drained
     */
    public static List<Command.ForgetWorker> departed(
            ClusterState state, Predicate<WorkerId> isAttached, long nowMillis) {
        if (state.format() < LogFormat.V8) {
            return List.of();
        }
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
            if (job.isEnded() && !job.steps().isLaterStep()) {
                byEnd.add(job);
                bytes += bytesOf(state, job);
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
                bytes -= bytesOf(state, job);
            }
        }
    }

    /** With its last step, which is forgotten with it. */
    private static long bytesOf(ClusterState state, Job job) {
        return bytesOf(job) + state.lastStep(job).map(Retention::bytesOf).orElse(0L);
    }

    private static long bytesOf(Job job) {
        return job.stateBytes() + (long) ATTEMPT_BYTES * job.counts().started();
    }
}
