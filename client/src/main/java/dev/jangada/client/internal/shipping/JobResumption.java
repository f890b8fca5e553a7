package dev.jangada.client.internal.shipping;

import static dev.jangada.protocol.JobRequests.location;

import dev.jangada.client.InvalidJobException;
import dev.jangada.client.JobHandle.ResumeOptions;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.ResumeChanges;
import dev.jangada.protocol.v1.ResumeOutcome;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.storage.upload.InputUpload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A request to resume a paused or held job. */
public final class JobResumption {
    public static final JobResumption UNCHANGED = new JobResumption(ResumeOptions.NONE, Optional.empty(), false);

    private final ResumeOptions options;

    /** The result of {@link JobSubmission#ofResume}, which replaces the job's code. */
    private final Optional<JobSubmission> code;

    /** Whether only to ask what the job would keep. */
    private final boolean isDryRun;

    public JobResumption(ResumeOptions options, Optional<JobSubmission> code, boolean isDryRun) {
        this.options = options;
        this.code = code;
        this.isDryRun = isDryRun;
    }

    public Optional<JobSubmission> code() {
        return code;
    }

    public boolean isDryRun() {
        return isDryRun;
    }

    /**
     * Sends the request and waits for its answer.
     *
     * @return a description of the results that are kept
     * @throws RefusedException if the job is not resumed
     */
    public String send(MasterClient masters, String job, JobWatch.Options wait) {
        String token = UUID.randomUUID().toString();
        ResumeChanges.Builder changes = ResumeChanges.newBuilder()
                .setToken(token)
                .setKeepResults(options.keepsResults())
                .setDryRun(isDryRun);
        options.skippableRecords().ifPresent(changes::setSkippableRecords);
        options.fromStep().ifPresent(changes::setFromStep);
        Map<String, byte[]> uploads = new LinkedHashMap<>();
        JobInfo before = masters.job(job);
        boolean hasJars = options.jar().isPresent() || !options.libraries().isEmpty();
        Optional<String> advice = scriptAdvice(job, before.getProgram().getClassName());
        refuseIf(
                advice.isPresent() && (hasJars || options.skippableRecords().isPresent()),
                job + " runs scripts, so it has no jar and cannot use --skip-records. " + advice.orElse(""));
        if ((hasJars || code.isPresent()) && !before.hasSuspension()) {
            throw new RefusedException(
                    RefusedException.Reason.WRONG_STATE,
                    job + " is " + before.getState() + ": only a paused or held job can be resumed",
                    null);
        } else if (code.isPresent()) {
            replace(before, code.get().request(), changes);
            uploads.putAll(code.get().artifacts());
        } else if (hasJars) {
            changes.addAllArtifacts(artifacts(before, uploads));
        }
        masters.resume(job, changes.build(), uploads);
        JobInfo info;
        try {
            info = masters.watch(
                    job,
                    wait,
                    now -> now.getState() != JobPhase.RESUMING
                            || now.getLastResume().getToken().equals(token));
        } catch (NoLeaderException e) {
            throw new NoLeaderException(
                    e, job + " may have been resumed. To find out, run jangada jobs status " + job, null);
        }
        ResumeOutcome outcome = info.getLastResume();
        if (!outcome.getToken().equals(token)) {
            throw new RefusedException(
                    RefusedException.Reason.WRONG_STATE,
                    job + " was stopped or resumed by another request, and is now " + info.getState(),
                    null);
        }
        if (outcome.getRefused()) {
            throw new RefusedException(
                    RefusedException.Reason.INVALID,
                    job + " was not resumed, and its finished work is still kept: " + outcome.getMessage(),
                    null);
        }
        return outcome.getMessage();
    }

    /** Says how to resume a job with new code, if its program runs scripts or a query. */
    public static Optional<String> scriptAdvice(String job, String program) {
        if (program.startsWith("dev.jangada.sql.")) {
            return Optional.of("To change the query or its options, repeat the command that submitted the job with"
                    + " --resume " + job + ".");
        }
        String advice = "To change a script, repeat the command that submitted the job with --resume " + job
                + ". To skip bad records, catch the error in the script, or in Python add on_error=\"skip\","
                + " which also lists them.";
        return program.startsWith("dev.jangada.scripts.") ? Optional.of(advice) : Optional.empty();
    }

    private static void refuseIf(boolean isRefused, String message) {
        if (isRefused) {
            throw new InvalidJobException(InvalidJobException.Fault.REQUEST, message, null);
        }
    }

    /** Takes the arguments, jars, shipped files and environment from a request that describes the same job. */
    private static void replace(JobInfo job, JobRequest code, ResumeChanges.Builder changes) {
        WorkerOptions old = JobRequests.workerOptions(job.getSuspension().getWorkerOptions());
        WorkerOptions now = JobRequests.workerOptions(code);
        List<String> inputs = paths(code.getInputsList());
        refuseIf(
                !code.getProgram().equals(job.getProgram())
                        || !(inputs.isEmpty() || inputs.equals(paths(job.getInputsList())))
                        || (code.hasOutput() && !location(code.getOutput()).equals(location(job.getOutput())))
                        || now.getReducers() != old.getReducers()
                        || now.getSplitBytes() != old.getSplitBytes()
                        || now.getCompression() != old.getCompression(),
                job.getId() + " has another program, other inputs, or another --output, --reduce-tasks, --split-size"
                        + " or --compress: repeat the command that submitted it, or omit --resume to start a new job");
        List<String> artifacts = job.getSuspension().getArtifactsList();
        changes.addAllArguments(code.getArgumentsList())
                .addAllArtifacts(code.getArtifactsList())
                .addAllArtifacts(artifacts.subList(artifacts.size() - old.getUploadArtifacts(), artifacts.size()))
                .setWorkerOptions(now.toBuilder()
                        .setUploadArtifacts(old.getUploadArtifacts())
                        .setDefaults(old.getDefaults())
                        .addAllSchemas(old.getSchemasList())
                        .build()
                        .toByteString());
    }

    private static List<String> paths(List<InputPath> inputs) {
        return inputs.stream()
                .map(input -> input.getName() + "=" + location(input).replace(InputUpload.PREFIX, ""))
                .toList();
    }

    /** Returns the digests of new jars, or the old digests if there are none. */
    private static List<String> read(List<Path> jars, List<String> old, Map<String, byte[]> uploads) {
        Map<String, byte[]> contents = new LinkedHashMap<>();
        jars.forEach(JobSubmission::checkJar);
        jars.forEach(jar -> JobSubmission.put(contents, jar));
        uploads.putAll(contents);
        return jars.isEmpty() ? old : List.copyOf(contents.keySet());
    }

    /**
     * Returns the new artifacts of a job: its jar, its libraries, its shipped files, and its uploaded inputs. Adds the
     * new jars to {@code uploads}.
     */
    private List<String> artifacts(JobInfo job, Map<String, byte[]> uploads) {
        List<String> old = job.getSuspension().getArtifactsList();
        int jars = JobRequests.jarCount(
                old.size(), JobRequests.workerOptions(job.getSuspension().getWorkerOptions()));
        refuseIf(jars < 1, job.getId() + " has no jar that you can replace: it has none, or belongs to another user");
        List<String> artifacts = new ArrayList<>(read(options.jar().stream().toList(), old.subList(0, 1), uploads));
        artifacts.addAll(read(options.libraries(), old.subList(1, jars), uploads));
        artifacts.addAll(old.subList(jars, old.size()));
        return artifacts;
    }
}
