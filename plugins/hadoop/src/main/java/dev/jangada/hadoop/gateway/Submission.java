package dev.jangada.hadoop.gateway;

import dev.jangada.api.Priority;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.client.internal.shipping.SharedPathCheck;
import dev.jangada.hadoop.executor.HadoopRuntime;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.JobProgram;
import dev.jangada.protocol.v1.JobRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;

/** Turns the request of a driver into a Jangada job. */
final class Submission {
    private static final String HADOOP_ID = "mapreduce.job.id";

    private Submission() {}

    /** Submits the job, and returns its id. */
    static String submit(Message asked, MasterClient masters, boolean isEmbedded) throws IOException {
        JobOptions.Builder options = JobOptions.newBuilder()
                .setFailureBudget(asked.number(Field.MAX_ATTEMPTS))
                .setSpeculation(asked.is(Field.SPECULATES))
                .setAttemptTimeoutMillis(Long.parseLong(asked.text(Field.TIMEOUT_MILLIS)))
                .setHoldForMillis(0); // A driver expects a job to end, and may then submit the next.
        if (isEmbedded) {
            options.setCheckpointMillis(0);
        }
        JobRequest.Builder request = JobRequest.newBuilder()
                .setName(asked.text(Field.NAME))
                .setPriority(JobRequests.encode(priority(asked)))
                .setProgram(JobProgram.newBuilder().setRuntime(HadoopRuntime.NAME))
                .setSubmitter(System.getProperty("user.name", ""))
                .addArguments(Argument.newBuilder().setKey(HADOOP_ID).setValue(asked.text(Field.HADOOP_ID)))
                .setFingerprint(fingerprint(asked))
                .setOptions(options);
        asked.all(Field.INPUT)
                .forEach(path ->
                        request.addInputs(InputPath.newBuilder().setPath(path).setDisplayName(path)));
        JobRequests.changeWorkerOptions(
                request,
                worker -> worker.addAllSideInputs(asked.all(Field.SIDE_INPUT))
                        .addAllDirectOutputs(asked.all(Field.DIRECT_OUTPUT)));
        Job files = Job.builtIn(HadoopRuntime.NAME);
        for (String output : asked.all(Field.OUTPUT)) {
            request.setOutput(JobRequests.files(output, false));
            files = files.output(output);
        }
        for (String jar : asked.all(Field.JAR)) {
            files = files.library(Path.of(jar));
        }
        for (var file : asked.pairs(Field.FILE).entrySet()) {
            files = files.file(Path.of(file.getValue()), file.getKey());
        }
        JobSubmission submission = JobSubmission.ofRuntimeJob(request, files);
        if (!isEmbedded) {
            submission = new SharedPathCheck(masters, files, notice -> {}).requireShared(submission);
        }
        return masters.submit(token(asked), asked.number(Field.RETRY), submission.request(), submission.artifacts());
    }

    /** Returns the token of one job, which combines the driver's token with the job's key. */
    static String token(Message asked) {
        return "hadoop-"
                + UUID.nameUUIDFromBytes(
                        String.join("\n", asked.all(Field.TOKEN)).getBytes(StandardCharsets.UTF_8));
    }

    static long fingerprint(Message asked) {
        return JobRequests.fingerprint(String.join("\n", asked.all(Field.FINGERPRINT)));
    }

    /**
     * Converts Hadoop's priority, whose numbers run from 1 for VERY_LOW to 5 for VERY_HIGH. None becomes urgent, so
     * that a program that runs on YARN is not refused here.
     */
    static Priority priority(Message asked) throws IOException {
        String given = asked.text(Field.PRIORITY).strip().toUpperCase(Locale.ROOT);
        return switch (given) {
            case "VERY_LOW", "LOW", "1", "2" -> Priority.LOW;
            case "DEFAULT", "UNDEFINED_PRIORITY", "NORMAL", "0", "3" -> Priority.NORMAL;
            case "HIGH", "VERY_HIGH" -> Priority.HIGH;
            default -> {
                if (!given.matches("-?[1-9][0-9]*")) {
                    throw new IOException("mapreduce.job.priority is '" + given
                            + "': set VERY_LOW, LOW, NORMAL, HIGH, VERY_HIGH or an integer");
                }
                yield given.startsWith("-") ? Priority.LOW : Priority.HIGH;
            }
        };
    }

    static boolean isHadoopJob(JobStatus job) {
        return job.program().equals(new JobStatus.Program(JobStatus.Program.Kind.RUNTIME, HadoopRuntime.NAME));
    }

    static String hadoopId(JobStatus job) {
        return job.arguments().getOrDefault(HADOOP_ID, "");
    }
}
