package dev.jangada.master.view;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.core.Blob;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.progress.JobCounts;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.ResumePoint;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StoredOutputs;
import dev.jangada.master.codec.BlobCodec;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.SpecCodec;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.ResumeText;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.TraceIds;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.ExceptionChain;
import dev.jangada.protocol.v1.FindJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListJobsResponse;
import dev.jangada.protocol.v1.ResumeOutcome;
import dev.jangada.protocol.v1.StageInfo;
import dev.jangada.protocol.v1.SuspensionInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts jobs to their API messages. */
public final class JobView {
    private static final double MAP_SHARE = 0.6;
    private static final double REDUCE_SHARE = 0.38;
    private static final double PUBLISH_SHARE = 0.02;

    private static final int SEARCH_WORDS = 20;
    private static final int PAGE_JOBS = 200;
    private static final int PAGE_BYTES = 1 << 20;

    private JobView() {}

    /** Returns the full description of a job, including its output parts. */
    public static JobInfo details(Job job, ClusterState state, SoftState soft) {
        JobInfo.Builder info = summary(job, state, soft).toBuilder();
        if (job.state() == JobState.SUCCEEDED) {
            job.currentStep()
                    .committedParts()
                    .forEach(winner ->
                            info.addParts(Codecs.PART.encode(winner.part().orElseThrow())));
        }
        return info.build();
    }

    /**
     * Returns one page of jobs, newest first, without their parts. The page is also limited in bytes, so that a client
     * that does not read its responses cannot fill the master's memory.
     */
    public static ListJobsResponse.Builder newest(ClusterState state, SoftState soft, ListJobsRequest request) {
        long end = request.getBefore().isEmpty() ? Long.MAX_VALUE : numberOf(request.getBefore());
        List<String> words = List.of(request.getSearch().strip().split(" +", SEARCH_WORDS));
        List<Job> jobs = new ArrayList<>(state.jobs());
        jobs.removeIf(job -> numberOf(job.id().value()) >= end
                || !isIn(job, request.getState())
                || !words.stream().allMatch(word -> has(job, word)));
        int limit = request.getLimit() <= 0 ? PAGE_JOBS : Math.min(request.getLimit(), PAGE_JOBS);
        ListJobsResponse.Builder page = ListJobsResponse.newBuilder();
        long bytes = 0;
        for (int i = jobs.size() - 1; i >= 0 && page.getJobsCount() < limit && bytes < PAGE_BYTES; i--) {
            JobInfo info = summary(jobs.get(i), state, soft);
            page.addJobs(info).setNext(i > 0 ? info.getId() : "");
            bytes += info.getSerializedSize();
        }
        return page;
    }

    private static boolean isIn(Job job, String state) {
        return state.isEmpty()
                || (state.equalsIgnoreCase("LIVE")
                        ? !job.isEnded()
                        : state.equalsIgnoreCase(phase(job).name()));
    }

    private static boolean has(Job job, String word) {
        JobOrigin origin = job.spec().origin();
        return word.contains("=")
                ? ("," + origin.labelText() + ",").contains("," + word + ",")
                : (job + " " + job.spec().name() + " " + origin.submitter())
                        .toLowerCase(Locale.ROOT)
                        .contains(word.toLowerCase(Locale.ROOT));
    }

    /** Returns the sequence number in a job id, or 0 if the id has none. */
    public static long numberOf(String job) {
        String number = job.substring(job.lastIndexOf('-') + 1);
        return number.matches("[0-9]{1,18}") ? Long.parseLong(number) : 0;
    }

    /** Returns the description of a job without its output parts. */
    public static JobInfo summary(Job job, ClusterState state, SoftState soft) {
        JobInfo.Builder info = JobInfo.newBuilder()
                .setId(job.id().value())
                .setState(phase(job))
                .setSubmittedAtMillis(job.submittedMillis())
                .setStartedAtMillis(job.startedMillis())
                .setFinishedAtMillis(job.endedMillis())
                .setDurationMillis(job.isEnded() ? job.endedMillis() - job.submittedMillis() : 0)
                .setFailovers(job.failovers())
                .setTraceId(TraceIds.trace(job.incarnation(), job.id().value()))
                .putAllCounters(job.counters().values());
        addSpec(job.spec(), info);
        addCounts(job.counts(), info);
        for (Stage stage : StepViews.stages(job)) {
            if (stage.size() > 0) {
                info.addStages(stage(stage, state, soft));
            }
        }
        double ofStep = progress(job, info.getStagesList());
        StepViews.position(job)
                .ifPresent(steps -> info.setSteps(steps.toBuilder().setProgress(ofStep)));
        JobProgress.addTo(info, job, state, ofStep, soft.nowMillis(state));
        job.steps().stream()
                .filter(step -> step.spec().from().size() == 0) // A resume may have listed the inputs again.
                .flatMap(step -> step.plan().stream())
                .forEach(plan -> info.setInputFiles(plan.inputFiles()).setInputBytes(plan.inputBytes()));
        job.resume().outcome().map(JobView::resumeOutcome).ifPresent(info::setLastResume);
        job.resume()
                .suspension()
                .ifPresent(suspension -> info.setSuspension(SuspensionInfo.newBuilder()
                        .setSinceMillis(suspension.sinceMillis())
                        .setHeldUntilMillis(job.heldUntilMillis().orElse(0L))
                        .setFinishedWork(ResumeText.finishedWork(job))
                        .setKept(Codecs.RETAINED_WORK.encode(ResumePoint.finishedWork(job)))
                        .setUnstoredOutputs(StoredOutputs.unstored(job))
                        .addAllArtifacts(job.spec().artifacts())
                        .setWorkerOptions(BlobCodec.encode(job.spec().workerOptions()))));
        job.failureCause().or(job.resume()::heldFailure).ifPresent(failureCause -> addFailure(info, job, failureCause));
        job.summarized()
                .ifPresent(output -> info.clearStages()
                        .getSummarizedBuilder()
                        .setParts(output.parts())
                        .setRecords(output.records())
                        .setBytes(output.bytes()));
        return info.build();
    }

    /**
     * Returns what a client compares before it attaches to a job. If the job was run again, the latest such run that
     * has not failed stands for it.
     */
    public static FindJobResponse.Builder found(ClusterState state, Job first) {
        Job job = state.jobs().stream()
                .filter(other -> isRerunOf(other, first)
                        && (!other.isEnded() || other.state() == JobState.SUCCEEDED)
                        && !other.state().isStopping())
                .max(Comparator.comparingLong(other -> other.id().number()))
                .orElse(first);
        List<String> artifacts = job.spec().artifacts();
        int uploads = JobRequests.workerOptions(BlobCodec.encode(job.spec().workerOptions()))
                .getUploadArtifacts();
        return FindJobResponse.newBuilder()
                .setJob(job.id().value())
                .setFingerprint(first.submittedHash())
                .setLastSuccess(job.state() == JobState.SUCCEEDED ? job.id().value() : "")
                .setInputVersion(inputVersion(job))
                .setIncarnation(job.incarnation())
                .setLaterWriter(laterWriter(state, job))
                .addAllUploads(artifacts.stream()
                        .skip(Math.max(0, (long) artifacts.size() - uploads))
                        .toList());
    }

    private static boolean isRerunOf(Job other, Job first) {
        return first.id().value().equals(other.spec().origin().labels().get(JobRequests.RERUN_LABEL))
                && other.id().number() > first.id().number()
                && other.spec()
                        .origin()
                        .principal()
                        .equals(first.spec().origin().principal())
                && other.spec()
                        .output()
                        .map(JobSpec.Output::location)
                        .equals(first.spec().output().map(JobSpec.Output::location));
    }

    private static String laterWriter(ClusterState state, Job job) {
        Optional<String> output = job.spec().output().map(JobSpec.Output::conflictKey);
        return state.jobs().stream()
                .filter(other -> other.id().number() > job.id().number()
                        && other.state() == JobState.SUCCEEDED
                        && output.isPresent()
                        && other.spec()
                                .output()
                                .map(JobSpec.Output::conflictKey)
                                .equals(output))
                .map(other -> other.id().value())
                .findFirst()
                .orElse("");
    }

    /** A resume that accepts changed inputs replaces what the planners saw. */
    private static long inputVersion(Job job) {
        Blob inputs = job.resume().revision().map(ResumeState.Revision::inputs).orElse(Blob.EMPTY);
        try {
            CheckedInputs checked = CheckedInputs.parseFrom(inputs.toByteArray());
            return checked.hasInputVersion()
                    ? checked.getInputVersion()
                    : job.currentStep().plan().map(PlanSummary::inputVersion).orElse(0L);
        } catch (InvalidProtocolBufferException e) {
            return 0; // It matches no files, so the client does not take the job's result for current.
        }
    }

    /** Maps a job state to the phase that clients see. */
    private static JobPhase phase(Job job) {
        if (job.resume().pending().isPresent()) {
            return JobPhase.RESUMING;
        } else if (job.resume().suspension().isPresent()) {
            return job.resume().heldFailure().isPresent() ? JobPhase.HELD : JobPhase.PAUSED;
        }
        return JobPhase.valueOf(job.state().name());
    }

    private static void addSpec(JobSpec spec, JobInfo.Builder info) {
        info.setName(spec.name())
                .setProgram(SpecCodec.encode(spec.program()))
                .setSubmitter(spec.origin().submitter())
                .setPriority(JobRequests.encode(spec.origin().priority()))
                .putAllLabels(spec.origin().labels());
        spec.output().map(Codecs.OUTPUT::encode).ifPresent(info::setOutput);
        for (JobSpec.Input input : spec.inputs()) {
            info.addInputs(Codecs.INPUT.encode(input));
        }
        for (JobSpec.Argument argument : spec.arguments()) {
            info.addArguments(Argument.newBuilder().setKey(argument.key()).setValue(argument.value()));
        }
    }

    private static void addCounts(JobCounts counts, JobInfo.Builder info) {
        info.setAttemptsStarted(counts.started())
                .setAttemptsFailed(counts.failed())
                .setAttemptsLost(counts.lost())
                .setAttemptsLive(counts.live());
    }

    private static StageInfo stage(Stage stage, ClusterState state, SoftState soft) {
        int committed = stage.count(TaskState.COMMITTED);
        int atRisk = OutputsAtRisk.in(stage, state);
        double done = committed - atRisk;
        if (stage.count(TaskState.RUNNING) > 0) {
            done += soft.progressOf(stage.step(), stage.kind());
        }
        return StageInfo.newBuilder()
                .setStage(IdCodec.encode(stage.kind()))
                .setTasks(stage.size())
                .setBlocked(stage.count(TaskState.BLOCKED))
                .setReady(stage.count(TaskState.READY))
                .setRunning(stage.count(TaskState.RUNNING))
                .setCommitted(committed)
                .setAtRisk(atRisk)
                .setFailed(stage.count(TaskState.FAILED))
                .setProgress(Math.min(1, done / stage.size()))
                .build();
    }

    /** Returns the progress of the current step, from 0 to 1. */
    public static double stepProgress(Job job, ClusterState state, SoftState soft) {
        return progress(
                job,
                StepViews.stages(job).stream()
                        .filter(stage -> stage.size() > 0)
                        .map(stage -> stage(stage, state, soft))
                        .toList());
    }

    /**
     * Returns the progress of a step from 0 to 1. Each stage has a fixed weight regardless of its number of tasks;
     * planning has none.
     */
    private static double progress(Job job, List<StageInfo> stages) {
        if (job.state() == JobState.SUCCEEDED) {
            return 1;
        }
        double done = 0;
        double all = 0;
        for (StageInfo stage : stages) {
            double share = switch (stage.getStage()) {
                case MAP -> MAP_SHARE;
                case REDUCE -> REDUCE_SHARE;
                case PUBLISH -> PUBLISH_SHARE;
                default -> 0;
            };
            done += share * stage.getProgress();
            all += share;
        }
        return all == 0 ? 0 : done / all;
    }

    private static ResumeOutcome resumeOutcome(ResumeState.Outcome outcome) {
        return ResumeOutcome.newBuilder()
                .setToken(outcome.token())
                .setRefused(outcome.answer().isRefused())
                .setMessage(ResumeText.of(outcome.answer()))
                .setAnswer(Codecs.RESUME_ANSWER.encode(outcome.answer()))
                .build();
    }

    private static void addFailure(JobInfo.Builder info, Job job, FailureCause cause) {
        info.setReason(CauseText.reason(cause))
                .setFailure(Codecs.FAILURE_CAUSE.encode(cause.withoutEvidence()))
                .setFailureLogTail(cause.logTail());
        cause.task().ifPresent(task -> info.setTaskError(CauseText.DETAILED.of(task.cause())));
        job.recentFailures().stream()
                .filter(failed -> cause.attempt().equals(Optional.of(failed.attempt())))
                .flatMap(failed -> failed.failure().record().stream())
                .forEach(record -> info.setFailureRecord(record.where()));
        try {
            if (cause.exception().size() > 0) {
                info.setFailureException(
                        ExceptionChain.parseFrom(cause.exception().toByteArray()));
            }
        } catch (InvalidProtocolBufferException e) {
            // The job's own process wrote these bytes. The reason still describes the failure.
        }
    }
}
