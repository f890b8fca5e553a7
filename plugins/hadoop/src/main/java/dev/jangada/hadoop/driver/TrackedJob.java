package dev.jangada.hadoop.driver;

import dev.jangada.hadoop.job.CounterNames;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobPriority;
import org.apache.hadoop.mapreduce.JobStatus;
import org.jspecify.annotations.Nullable;

/** The driver's view of one job. This object's monitor guards its state. */
final class TrackedJob {
    private final GatewayProcess gateway;
    private final JobID id;
    private final String file;
    private Message latest;
    /** The configuration of a job that this driver has submitted, until the driver has seen it end. */
    private @Nullable JobConf unfinished;

    private OutputPlan output = new OutputPlan(Optional.empty(), false);
    private List<String> token = List.of();
    private Optional<String> problem = Optional.empty();

    /**
     * Starts with the gateway's first description of the job.
     *
     * @param file the configuration file that Hadoop's client loads for the job
     */
    TrackedJob(GatewayProcess gateway, JobID id, String file, Message first) {
        this.gateway = gateway;
        this.id = id;
        this.file = file;
        this.latest = first;
    }

    /** Makes this driver responsible for reporting the end of the job, and for finishing its output. */
    synchronized void submitted(JobConf job, OutputPlan plan, String driverToken) {
        token = List.of(driverToken);
        unfinished = job;
        output = plan;
        System.err.println(
                "jangada: " + id + " (" + latest.text(Field.NAME) + ") runs as " + latest.text(Field.JOB_ID));
    }

    private boolean hasEnded() {
        return !List.of("PREP", "RUNNING").contains(latest.text(Field.STATE));
    }

    private void refresh() throws IOException {
        if (!hasEnded()) {
            latest = gateway.call(request(Message.Kind.STATUS));
        }
        JobConf job = unfinished;
        if (job != null && hasEnded()) {
            if (latest.text(Field.STATE).equals("SUCCEEDED")) {
                problem = output.finish(job);
                if (latest.number(Field.FAILED_ATTEMPTS) > 0) {
                    System.err.println("jangada: " + latest.text(Field.JOB_ID) + " has succeeded, but "
                            + latest.text(Field.FAILED_ATTEMPTS) + " of its attempts had failed");
                }
            } else {
                problem = Optional.of(latest.text(Field.MESSAGE));
            }
            unfinished = null;
            // Hadoop's client logs the reason too, but an installation may have no logger.
            problem.ifPresent(reason -> System.err.println(("jangada: " + latest.text(Field.JOB_ID)
                            + " did not succeed: " + reason + "\n" + latest.text(Field.TRACE))
                    .stripTrailing()));
        }
    }

    private Message request(Message.Kind kind) {
        return new Message(kind).add(Field.JOB_ID, latest.text(Field.JOB_ID)).addAll(Field.TOKEN, token);
    }

    synchronized JobStatus status() throws IOException {
        refresh();
        JobStatus.State state = JobStatus.State.valueOf(latest.text(Field.STATE));
        if (state == JobStatus.State.SUCCEEDED && problem.isPresent()) {
            state = JobStatus.State.FAILED;
        }
        return new Status(id, state, latest, file, problem.orElse(latest.text(Field.MESSAGE)));
    }

    synchronized Counters counters() throws IOException {
        refresh();
        return CounterNames.toHadoop(latest.pairs(Field.COUNTER));
    }

    synchronized void kill() throws IOException {
        gateway.call(request(Message.Kind.KILL));
    }

    synchronized void setPriority(String priority) throws IOException {
        gateway.call(request(Message.Kind.SET_PRIORITY).add(Field.PRIORITY, priority));
    }

    /** A subclass, because Hadoop's setters are protected. */
    private static final class Status extends JobStatus {
        Status(JobID id, State state, Message job, String file, String reason) {
            super(
                    id,
                    1,
                    0,
                    0,
                    0,
                    state,
                    JobPriority.valueOf(job.text(Field.PRIORITY)),
                    System.getProperty("user.name"),
                    job.text(Field.NAME),
                    file,
                    "");
            boolean hasSucceeded = state == State.SUCCEEDED;
            setMapProgress(
                    hasSucceeded ? 1 : Float.parseFloat(job.all(Field.PROGRESS).get(0)));
            setReduceProgress(
                    hasSucceeded ? 1 : Float.parseFloat(job.all(Field.PROGRESS).get(1)));
            setCleanupProgress(isJobComplete() ? 1 : 0);
            setTrackingUrl("jangada jobs status " + job.text(Field.JOB_ID));
            List<String> times = job.all(Field.TIME);
            setStartTime(Long.parseLong(times.get(0)));
            setFinishTime(times.size() > 1 ? Long.parseLong(times.get(1)) : 0);
            setFailureInfo(reason);
        }
    }
}
