package dev.jangada.core.policy;

import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.TimeMeter;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Selects the finished jobs to summarize or remove, and the departed workers to remove. Times are log time.
 *
 * <p>A finished job first keeps all its details, then only its summary, and is then forgotten. Its token attaches to it
 * for as long as it is kept.
 *
 * @param details which jobs keep their details
 * @param jobsKeptMillis how long a finished job is kept
 * @param maxJobs the maximum number of finished jobs
 * @param maxSummaryBytes the maximum size of the summarized jobs, unless a quarter of the memory quota is less
 * @param suspectedKeptMillis how long a worker stays suspected before it is fenced, if no job can use its outputs
 */
public record Retention(
        Details details, long jobsKeptMillis, int maxJobs, long maxSummaryBytes, long suspectedKeptMillis) {

    /**
     * The limits within which finished jobs keep their tasks and attempts.
     *
     * @param minJobs the number of jobs that keep them regardless of age
     * @param keptMillis how long further jobs keep them, unless there are more than {@code maxJobs}
     * @param maxJobs the maximum number of jobs that keep them
     * @param maxBytes the memory that all finished jobs may use, unless half of the memory quota is less
     */
    public record Details(int minJobs, long keptMillis, int maxJobs, long maxBytes) {}

    /** Lets a waiting client see how its job ended, even if the leader changes at that moment. */
    static final long MIN_RETENTION_MILLIS = 30_000;

    /** How long a departed worker stays in the state. */
    static final long DEPARTED_KEPT_MILLIS = 24 * 3_600_000L;

    /** The maximum number of departed workers in the state. */
    static final int MAX_DEPARTED = 1_000;

    /**
     * Keeps jobs for 30 days, up to 3,000 jobs and 16 MiB of summaries. The last 200 jobs and those of the last hour
     * keep their details, up to 1,000 and fewer if they are large. Fences a worker after 10 minutes of suspicion.
     */
    public static final Retention DEFAULT = new Retention(
            new Details(200, 3_600_000, 1_000, 32L << 20), 30 * 24 * 3_600_000L, 3_000, 16L << 20, 600_000);

    /** Returns a copy that keeps finished jobs for {@code millis}, and at least for 30 seconds. */
    public Retention keepingJobsFor(long millis) {
        return new Retention(details, millis, maxJobs, maxSummaryBytes, suspectedKeptMillis);
    }

    /**
     * Returns commands that summarize or forget old jobs, that fence long-suspected workers, and that retire drained
     * and fenced ones.
     */
    public List<Command> expired(ClusterState state, long nowMillis) {
        List<Command> commands = new ArrayList<>();
        dropJobs(state, nowMillis, commands);
        for (Worker worker : state.workers()) {
            boolean unused = worker.live().isEmpty() && worker.neededOutputs() == 0;
            boolean goes = switch (worker.state()) {
                case ACTIVE, SUSPECTED, GONE -> false;
                case DRAINING -> unused;
                case FENCED -> true;
            };
            if (goes) {
                commands.add(new Command.RetireWorker(worker.id()));
            } else if (worker.isSuspected() && hasStayedAway(state, worker, nowMillis)) {
                commands.add(new Command.FenceWorker(worker.ref(), worker.loss().orElseThrow()));
            }
        }
        return commands;
    }

    /**
     * A fence destroys the worker's outputs, so it waits for up to a day while a job that may have some there is live.
     */
    private boolean hasStayedAway(ClusterState state, Worker worker, long nowMillis) {
        long awayMillis = nowMillis - worker.sinceMillis();
        return awayMillis > suspectedKeptMillis
                && (awayMillis > DEPARTED_KEPT_MILLIS
                        || state.liveJobs().stream().noneMatch(job -> job.submittedMillis() <= worker.sinceMillis()));
    }

    /**
     * Returns commands that forget workers, oldest first: those that left over a day ago, and all but the latest 1,000.
     *
     * @param isAttached whether a worker has a session; such a worker is kept, so that a drained one stays drained
     */
    public static List<Command.ForgetWorker> departed(
            ClusterState state, Predicate<WorkerId> isAttached, long nowMillis) {
        List<Worker> departed = state.workers().stream()
                .filter(worker -> !worker.state().keepsOutputs() && !isAttached.test(worker.id()))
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

    private void dropJobs(ClusterState state, long nowMillis, List<Command> commands) {
        List<Job> detailed = new ArrayList<>();
        List<Job> summarized = new ArrayList<>();
        for (Job job : state.jobs()) {
            if (job.isEnded() && nowMillis - job.endedMillis() > Math.max(jobsKeptMillis, MIN_RETENTION_MILLIS)) {
                commands.add(new Command.ForgetJob(job.id()));
            } else if (job.isEnded()) {
                (job.isSummarized() ? summarized : detailed).add(job);
            }
        }
        long summaryBytes = forgetExcess(
                summarized,
                maxJobs - Math.min(detailed.size(), details.maxJobs()),
                Math.min(maxSummaryBytes, state.quotaBytes() / 4),
                commands);

        detailed.sort(Comparator.comparingLong(Job::endedMillis));
        long bytes =
                summaryBytes + detailed.stream().mapToLong(Retention::bytesOf).sum();
        long maxBytes = Math.min(details.maxBytes(), state.quotaBytes() / 2);
        long excess = detailed.isEmpty() ? 0 : state.stateBytes() - state.quotaBytes();
        int left = detailed.size();
        for (Job job : detailed) {
            long age = nowMillis - job.endedMillis();
            boolean isOld = left > details.minJobs() && (age > details.keptMillis() || left > details.maxJobs());
            // A plan may have reserved the space of these tasks, and cannot wait for the least retention time.
            if (isOld || excess > 0 || (bytes > maxBytes && age > MIN_RETENTION_MILLIS)) {
                excess -= job.reclaimableBytes();
                commands.add(new Command.SummarizeJob(
                        job.id(), job.state() == JobState.SUCCEEDED ? TimeMeter.of(job) : Optional.empty()));
                bytes -= bytesOf(job);
            }
            left--;
        }
    }

    /** The summarized jobs of one submitter that have failed, or those that have not, and their size. */
    private static final class Group {
        private final PriorityQueue<Job> byEnd = new PriorityQueue<>(Comparator.comparingLong(Job::endedMillis));
        private long bytes;
    }

    /**
     * Forgets summarized jobs until they are within the limits, and returns the size of the others. It takes the oldest
     * job of the largest {@link Group}. Thousands of small jobs thus displace neither last week's failure nor the jobs
     * and tokens of other users.
     */
    private static long forgetExcess(List<Job> summarized, int maxCount, long maxBytes, List<Command> commands) {
        Map<String, Group> groups = new TreeMap<>();
        long bytes = 0;
        for (Job job : summarized) {
            String key = (job.state() == JobState.FAILED) + job.spec().origin().submitter();
            Group group = groups.computeIfAbsent(key, first -> new Group());
            group.byEnd.add(job);
            group.bytes += bytesOf(job);
            bytes += bytesOf(job);
        }
        for (int count = summarized.size(); count > Math.max(0, maxCount) || bytes > maxBytes; count--) {
            Group largest = Collections.max(groups.values(), Comparator.comparingLong(group -> group.bytes));
            Job oldest = largest.byEnd.remove();
            commands.add(new Command.ForgetJob(oldest.id()));
            largest.bytes -= bytesOf(oldest);
            bytes -= bytesOf(oldest);
        }
        return bytes;
    }

    /** Returns the approximate heap size of a finished job. */
    static long bytesOf(Job job) {
        return job.stateBytes()
                + job.summaryBytes()
                + job.failureCause()
                        .map(cause -> cause.task()
                                        .map(task -> task.cause().error().length())
                                        .orElse(0)
                                + cause.logTail().length()
                                + cause.exception().size())
                        .orElse(0);
    }
}
