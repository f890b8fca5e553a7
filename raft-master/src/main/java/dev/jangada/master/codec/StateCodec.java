package dev.jangada.master.codec;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import dev.jangada.core.command.JobSpec;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.state.ClusterImage.AttemptImage;
import dev.jangada.core.state.ClusterImage.JobImage;
import dev.jangada.core.state.ClusterImage.StageImage;
import dev.jangada.core.state.ClusterImage.TaskImage;
import dev.jangada.core.state.ClusterImage.WorkerImage;
import dev.jangada.core.value.FailedAttempt;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.FetchFailure;
import dev.jangada.core.value.ForgottenJob;
import dev.jangada.core.value.Revocation;
import dev.jangada.core.value.TermRecord;
import dev.jangada.protocol.v1.SavedAttempt;
import dev.jangada.protocol.v1.SavedFailedAttempt;
import dev.jangada.protocol.v1.SavedForgottenJob;
import dev.jangada.protocol.v1.SavedJob;
import dev.jangada.protocol.v1.SavedRevocation;
import dev.jangada.protocol.v1.SavedStage;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.protocol.v1.SavedTask;
import dev.jangada.protocol.v1.SavedTerm;
import dev.jangada.protocol.v1.SavedUnreached;
import dev.jangada.protocol.v1.SavedVerdict;
import dev.jangada.protocol.v1.SavedWorker;
import java.util.HashMap;
import java.util.Map;

/** Converts the whole state to what a snapshot holds; {@link StateDecoder} converts it back. */
public final class StateCodec {
    private StateCodec() {}

    public static SavedState encode(ClusterImage image) {
        SavedState.Builder state = SavedState.newBuilder()
                .setTimeMillis(image.timeMillis())
                .setJobsSubmitted(image.jobsSubmitted())
                .setForgottenEpoch(image.forgottenEpoch())
                .setFormat(image.format())
                .setIncarnation(image.incarnation().name())
                .setIncarnationTerm(image.incarnation().term());
        for (TermRecord term : image.terms()) {
            state.addTerms(SavedTerm.newBuilder()
                    .setTerm(term.term())
                    .setLeader(term.leader())
                    .setTimeMillis(term.timeMillis())
                    .setOutageMillis(term.outageMillis())
                    .setFirstAssignedMillis(term.firstAssignedMillis()));
        }
        Map<JobId, JobSpec> specs = new HashMap<>();
        for (JobImage job : image.jobs()) {
            SavedJob.Builder saved = encode(job);
            JobSpec ofFirst =
                    job.steps().step().map(place -> specs.get(place.first())).orElse(null);
            if (job.spec().equals(ofFirst)) {
                saved.clearSpec(); // a large one, with each result that is kept, would fill the snapshot
            }
            specs.put(job.id(), job.spec());
            state.addJobs(saved);
        }
        for (ForgottenJob job : image.forgotten()) {
            state.addForgotten(SavedForgottenJob.newBuilder()
                    .setToken(job.token())
                    .setJob(job.job().value())
                    .setSpecHash(job.specHash()));
        }
        for (WorkerImage worker : image.workers()) {
            state.addWorkers(encode(worker));
        }
        AccountingCodec.encode(image, state);
        for (Revocation each : image.revocations()) {
            state.addRevocations(SavedRevocation.newBuilder()
                    .setSubject(each.subject())
                    .setIssuedBeforeMillis(each.issuedBeforeMillis()));
        }
        return state.build();
    }

    public static ClusterImage decode(SavedState state) throws MalformedMessageException {
        return StateDecoder.decode(state);
    }

    private static SavedWorker encode(WorkerImage worker) {
        return SavedWorker.newBuilder()
                .setRef(IdCodec.encode(worker.ref()))
                .setIncarnation(worker.incarnation())
                .setDetails(WorkerCodec.encode(worker.profile()))
                .setState(StateEnums.WORKER.encode(worker.state()))
                .setSinceMillis(worker.sinceMillis())
                .setReason(worker.reason())
                .addAllSuperseded(worker.superseded())
                .setDrained(worker.isDrained())
                .build();
    }

    private static SavedJob.Builder encode(JobImage job) {
        SavedJob.Builder saved = SavedJob.newBuilder()
                .setId(job.id().value())
                .setToken(job.token())
                .setSpec(SpecCodec.encode(job.spec()))
                .setState(StateEnums.JOB.encode(job.state()))
                .setSubmittedMillis(job.submittedMillis())
                .setIncarnation(job.incarnation())
                .setStartedMillis(job.startedMillis())
                .setEndedMillis(job.endedMillis())
                .setMapOutputsVersion(job.mapOutputsVersion())
                .addAllCounterNames(job.counterNames())
                .setFailovers(job.failovers())
                .setAttemptsStarted(job.counts().started())
                .setAttemptsFailed(job.counts().failed())
                .setAttemptsLost(job.counts().lost())
                .setAttemptsLive(job.counts().live())
                .setHistoryDropped(job.historyDropped());
        job.failureCause().map(StateCodec::encode).ifPresent(saved::setVerdict);
        job.plan().map(AttemptCodec::encode).ifPresent(saved::setPlan);
        for (Blob split : job.splits()) {
            saved.addSplits(BlobCodec.encode(split));
        }
        for (StageImage stage : job.stages()) {
            saved.addStages(encode(stage));
        }
        for (FailedAttempt failure : job.recentFailures()) {
            saved.addRecentFailures(SavedFailedAttempt.newBuilder()
                    .setAttempt(IdCodec.encode(failure.attempt()))
                    .setWorker(IdCodec.encode(failure.worker()))
                    .setFailure(AttemptCodec.encode(failure.failure())));
        }
        for (HistoryEntry entry : job.history()) {
            saved.addHistory(HistoryCodec.encode(entry));
        }
        for (FetchFailure failure : job.fetchFailures()) {
            saved.addUnreached(SavedUnreached.newBuilder()
                    .setReader(IdCodec.encode(failure.reader()))
                    .setHolder(IdCodec.encode(failure.holder())));
        }
        StepCodec.encode(job.steps(), saved);
        return saved;
    }

    private static SavedVerdict encode(FailureCause verdict) {
        SavedVerdict.Builder saved = SavedVerdict.newBuilder()
                .setKind(StateEnums.VERDICT.encode(verdict.kind()))
                .setCount(verdict.count())
                .setMessage(verdict.message())
                .setLogTail(verdict.logTail());
        verdict.attempt().map(IdCodec::encode).ifPresent(saved::setAttempt);
        verdict.worker().map(IdCodec::encode).ifPresent(saved::setWorker);
        return saved.build();
    }

    private static SavedStage encode(StageImage stage) {
        SavedStage.Builder saved = SavedStage.newBuilder().setKind(IdCodec.encode(stage.kind()));
        for (TaskState state : stage.states()) {
            saved.addStates(StateEnums.TASK.encode(state));
        }
        for (TaskImage task : stage.tasks()) {
            saved.addTasks(encode(task));
        }
        return saved.build();
    }

    private static SavedTask encode(TaskImage task) {
        SavedTask.Builder saved = SavedTask.newBuilder()
                .setIndex(task.index())
                .setStarted(task.started())
                .setFailures(task.failures())
                .setLosses(task.losses())
                .setReleases(task.releases())
                .setLastChange(task.lastChange())
                .setRunsAlone(task.restrictions().runsAlone())
                .setFailuresThere(task.restrictions().consecutiveFailures());
        task.restrictions().skips().forEach(record -> saved.addSkips(AttemptCodec.encode(record)));
        task.restrictions().failedAt().map(AttemptCodec::encode).ifPresent(saved::setFailedAt);
        for (AttemptImage attempt : task.attempts()) {
            saved.addAttempts(encode(attempt));
        }
        return saved.build();
    }

    private static SavedAttempt encode(AttemptImage attempt) {
        SavedAttempt.Builder saved = SavedAttempt.newBuilder()
                .setNumber(attempt.number())
                .setState(StateEnums.ATTEMPT.encode(attempt.state()))
                .setWorker(IdCodec.encode(attempt.worker()))
                .setTerm(attempt.term())
                .setAssignedMillis(attempt.assignedMillis())
                .setStartedMillis(attempt.startedMillis())
                .setEndedMillis(attempt.endedMillis())
                .setReason(attempt.reason())
                .setBackup(attempt.isSpeculative())
                .setEndReason(attempt.endReason())
                .setOutputBytes(attempt.outputBytes())
                .setConsumedVersion(attempt.consumedVersion())
                .setRunMillis(attempt.statistics().runMillis())
                .addAllCounters(attempt.counters());
        AccountingCodec.hotKey(attempt.statistics()).ifPresent(saved::setHotKey);
        attempt.failure().map(AttemptCodec::encode).ifPresent(saved::setFailure);
        attempt.part().map(AttemptCodec::encode).ifPresent(saved::setPart);
        return saved.build();
    }
}
