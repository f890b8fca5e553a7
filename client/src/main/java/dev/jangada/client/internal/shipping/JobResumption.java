package dev.jangada.client.internal.shipping;

import dev.jangada.client.InvalidJobException;
import dev.jangada.client.JobHandle.ResumeOptions;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.ResumeChanges;
import dev.jangada.protocol.v1.ResumeOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Resumes a paused or held job, with new jars if it gets any. */
public final class JobResumption {
    private JobResumption() {}

    /**
     * Sends the request and waits for its answer.
     *
     * @param isDryRun whether only to ask what the job would keep
     * @return a description of the results that are kept
     * @throws RefusedException if the job is not resumed
     */
    public static String resume(
            MasterClient masters, String job, ResumeOptions options, boolean isDryRun, JobWatch.Options wait) {
        String token = UUID.randomUUID().toString();
        ResumeChanges.Builder changes = ResumeChanges.newBuilder()
                .setToken(token)
                .setKeepResults(options.keepsResults())
                .setDryRun(isDryRun);
        options.skippableRecords().ifPresent(changes::setSkippableRecords);
        options.fromStep().ifPresent(changes::setFromStep);
        Map<String, byte[]> uploads = new LinkedHashMap<>();
        if (options.jar().isPresent() || !options.libraries().isEmpty()) {
            changes.addAllArtifacts(artifacts(masters.job(job), options, uploads));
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

    private static Map<String, byte[]> read(List<Path> jars) {
        Map<String, byte[]> contents = new LinkedHashMap<>();
        for (Path jar : jars) {
            JobSubmission.checkJar(jar);
            JobSubmission.put(contents, jar);
        }
        return contents;
    }

    /** Returns the new artifacts of a job: its jar, its libraries, its shipped files, and its uploaded inputs. Adds the new jars to {@code uploads}. */
    private static List<String> artifacts(JobInfo job, ResumeOptions options, Map<String, byte[]> uploads) {
        if (!job.hasSuspension()) {
            throw new RefusedException(
                    RefusedException.Reason.WRONG_STATE,
                    job.getId() + " is " + job.getState() + ": only a paused or held job can be resumed",
                    null);
        }
        List<String> old = job.getSuspension().getArtifactsList();
        int jars = job.getSuspension().getJars();
        if (jars < 1) {
            throw new InvalidJobException(
                    InvalidJobException.Fault.REQUEST,
                    job.getId() + " has no jar that you can replace: it was submitted without one, or by another user."
                            + " A resume cannot change a script or a shipped file: to change one, run the job again",
                    null);
        }
        Map<String, byte[]> jar = read(options.jar().stream().toList());
        Map<String, byte[]> libraries = read(options.libraries());
        uploads.putAll(jar);
        uploads.putAll(libraries);
        List<String> artifacts = new ArrayList<>(jar.isEmpty() ? old.subList(0, 1) : jar.keySet());
        artifacts.addAll(libraries.isEmpty() ? old.subList(1, jars) : libraries.keySet());
        artifacts.addAll(old.subList(jars, old.size()));
        return artifacts;
    }
}
