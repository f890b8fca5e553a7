package dev.jangada.hadoop.gateway;

import dev.jangada.api.Priority;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobStatus;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.Stage;
import dev.jangada.client.StageProgress;
import dev.jangada.client.WorkerStatus;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.common.DaemonThreads;
import dev.jangada.common.ShellWords;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import dev.jangada.protocol.v1.FindJobResponse;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Answers the requests of one driver. One thread serves them, and each running job has a thread that watches it. */
public final class Gateway implements AutoCloseable {
    /** Other processes can find a job by its Hadoop id while it is among this many recent jobs. */
    private static final int MAX_LISTED_JOBS = 1_000;

    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(30);

    private final MasterClient masters;
    private final boolean isEmbedded;
    /** The latest status of each watched job, by Jangada's id. */
    private final Map<String, JobStatus> watched = new ConcurrentHashMap<>();

    /**
     * Creates a gateway without contacting the cluster.
     *
     * @param masters the client, which this gateway closes
     * @param isEmbedded whether the cluster runs in this process, and therefore ends with it
     */
    public Gateway(MasterClient masters, boolean isEmbedded) {
        this.masters = masters;
        this.isEmbedded = isEmbedded;
    }

    /** Answers requests until the driver closes its pipe. */
    public void serve(DataInputStream requests, DataOutputStream answers) throws IOException {
        while (true) {
            Message request;
            try {
                request = Message.readFrom(requests);
            } catch (EOFException e) {
                return;
            }
            Message answer;
            try {
                answer = answer(request);
            } catch (JangadaException | IOException e) {
                answer = new Message(Message.Kind.FAILED).add(Field.MESSAGE, explain(e, request));
            }
            answer.writeTo(answers);
        }
    }

    /** The user repeats a driver with the driver's token, and not with the token of one of its jobs. */
    private String explain(Exception failure, Message request) {
        Optional<String> token = request.find(Field.TOKEN).filter(unused -> !isEmbedded);
        if (token.isEmpty() || !(failure instanceof NoLeaderException lost)) {
            return String.valueOf(failure.getMessage());
        }
        return (lost.getCause() == null ? lost : lost.getCause()).getMessage()
                + ". Jobs of this driver may have been accepted, and may still run. To attach to them, run the driver"
                + " again with jangada hadoop --token " + ShellWords.quote(token.get());
    }

    private Message answer(Message request) throws IOException {
        Message done = new Message(Message.Kind.DONE);
        return switch (request.kind()) {
            case CLUSTER -> cluster();
            case CHECK_INPUT -> InputRules.check(request);
            case SUBMIT -> describe(watch(Submission.submit(request, masters, isEmbedded)));
            case FIND -> findByToken(request);
            case STATUS -> find(request).map(Gateway::describe).orElse(done);
            case LIST ->
                done.addAll(
                        Field.HADOOP_ID, hadoopJobs().map(Submission::hadoopId).toList());
            case SET_PRIORITY -> {
                String id = request.text(Field.JOB_ID);
                JobStatus changed = StatusDecoder.job(masters.setPriority(id, Submission.priority(request)));
                watched.computeIfPresent(id, (key, old) -> old.isTerminal() ? old : changed);
                yield describe(changed);
            }
            case KILL -> {
                find(request)
                        .filter(job -> !job.isTerminal())
                        .ifPresent(job -> masters.cancel(job.id(), "killed by a Hadoop client"));
                yield done;
            }
            default -> throw new IOException("unexpected request " + request.kind());
        };
    }

    private Message findByToken(Message request) {
        FindJobResponse found = masters.find(Submission.token(request));
        Message job = found.getJob().isEmpty() ? new Message(Message.Kind.DONE) : describe(watch(found.getJob()));
        // The job may have been planned after the first lookup.
        FindJobResponse later = masters.find(Submission.token(request));
        return job.add(Field.INPUT_VERSION, later.getInputVersion())
                .add(Field.LATER_WRITER, later.getLaterWriter())
                .add(Field.RETRY, found.getNextRetry())
                .add(Field.IS_SAME, found.getFingerprint() == Submission.fingerprint(request));
    }

    private Message cluster() {
        List<WorkerStatus> workers = masters.workers().stream()
                .map(StatusDecoder::worker)
                .filter(WorkerStatus::attached)
                .toList();
        int slots = workers.stream().mapToInt(WorkerStatus::slots).sum();
        return new Message(Message.Kind.DONE)
                // The embedded worker may not have joined yet.
                .add(Field.SLOTS, isEmbedded ? Runtime.getRuntime().availableProcessors() : slots)
                .addAll(
                        Field.WORKER,
                        isEmbedded
                                ? List.of("w1")
                                : workers.stream().map(WorkerStatus::id).toList());
    }

    private Stream<JobStatus> hadoopJobs() {
        return masters.jobs(MAX_LISTED_JOBS).stream().map(StatusDecoder::job).filter(Submission::isHadoopJob);
    }

    private Optional<JobStatus> find(Message request) {
        return request.find(Field.JOB_ID)
                .or(() -> hadoopJobs()
                        .filter(job -> Submission.hadoopId(job).equals(request.text(Field.HADOOP_ID)))
                        .map(JobStatus::id)
                        .findFirst())
                .map(id -> Optional.ofNullable(watched.get(id)).orElseGet(() -> watch(id)));
    }

    /** Returns the status of a job, and keeps it up to date while the job runs. */
    private JobStatus watch(String id) {
        JobStatus first = StatusDecoder.job(masters.job(id));
        if (first.isTerminal()) {
            return first;
        }
        watched.put(id, first);
        DaemonThreads.start("watch-" + id, () -> {
            try {
                await(id, Optional.empty());
            } catch (JangadaException e) {
                // The next request for the job contacts the masters, and reports the problem.
            } finally {
                watched.remove(id);
            }
        });
        return first;
    }

    private void await(String id, Optional<Duration> timeout) {
        masters.watch(
                id,
                new JobWatch.Options(
                        timeout,
                        info -> watched.replace(id, StatusDecoder.job(info)),
                        notice -> System.err.println("jangada: " + notice)));
    }

    private static Message describe(JobStatus job) {
        String state = switch (job.state()) {
            case SUBMITTED, PLANNING -> "PREP";
            case RUNNING, PUBLISHING, CANCELLING, FAILING, PAUSED, RESUMING -> "RUNNING";
            case SUCCEEDED -> "SUCCEEDED";
            case CANCELLED -> "KILLED";
            case FAILED, HELD -> "FAILED";
        };
        Message answer = new Message(Message.Kind.DONE)
                .add(Field.JOB_ID, job.id())
                .add(Field.NAME, job.name())
                .add(Field.STATE, state)
                .add(Field.PRIORITY, job.priority() == Priority.URGENT ? "VERY_HIGH" : job.priority())
                .add(Field.PROGRESS, progress(job, Stage.MAP))
                .add(Field.PROGRESS, progress(job, Stage.REDUCE))
                .add(Field.MESSAGE, job.reason())
                .add(Field.TRACE, job.failureLogTail())
                .add(Field.FAILED_ATTEMPTS, job.attempts().failed())
                .addPairs(Field.COUNTER, job.counters())
                .add(Field.TIME, job.times().submitted().toEpochMilli());
        job.times().finished().ifPresent(end -> answer.add(Field.TIME, end.toEpochMilli()));
        return answer;
    }

    private static double progress(JobStatus job, Stage stage) {
        return job.stages().stream()
                .filter(each -> each.stage() == stage && each.tasks() > 0)
                .mapToDouble(StageProgress::progress)
                .findFirst()
                .orElse(0);
    }

    /** Cancels the jobs of an embedded cluster, so that they leave no files. Jobs on other clusters continue. */
    public synchronized void cancelEmbeddedJobs() {
        for (JobStatus job : isEmbedded ? List.copyOf(watched.values()) : List.<JobStatus>of()) {
            if (!job.isTerminal()) {
                System.err.println(
                        "jangada: cancelling " + job.name() + ", because its driver has ended. To let jobs outlive"
                                + " their driver, run them on a cluster.");
                try {
                    masters.cancel(job.id(), "its driver has ended");
                    await(job.id(), Optional.of(CLEANUP_TIMEOUT));
                } catch (JangadaException e) {
                    System.err.println("jangada: " + e.getMessage());
                }
            }
        }
    }

    @Override
    public void close() {
        cancelEmbeddedJobs();
        masters.close();
    }
}
