package dev.jangada.core.state;

import dev.jangada.core.Blob;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.cause.SuspensionChange;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.journal.JobChange;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.progress.Suspension;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import java.util.List;
import java.util.Optional;

/**
 * Applies one event of a job's suspension or resumption for {@link EventApplier}.
 */
record SuspensionApplier(ClusterState cluster, Job job, EntryPosition now, TransitionListener listener) {
    private static final int DIGEST_KEPT = 12;
    private static final int MAX_DIGESTS_KEPT = 16;

    void apply(Event.OfSuspension event) {
        ResumeState before = job.resume();
        if (event instanceof Event.JobSuspended suspended) {
            job.setResume(
                    before.with(Optional.of(new Suspension(suspended.failure(), now.timeMillis(), Optional.empty()))));
            record(suspended
                    .failure()
                    .<SuspensionChange>map(cause -> new SuspensionChange.Held(cause.brief()))
                    .orElseGet(SuspensionChange.Paused::new));
        } else if (event instanceof Event.CheckQueued queued) {
            setPending(Optional.of(
                    new Suspension.Pending(queued.request(), job.currentStep().id())));
            job.addCheck();
        } else if (event instanceof Event.ResumeRefused refused) {
            job.setResume(before.with(new ResumeState.Outcome(request().token(), refused.refusal())));
            setPending(Optional.empty());
            job.stage(TaskKind.CHECK).orElseThrow().dropUnfinished(listener);
            record(new SuspensionChange.ResumeAnswered(brief(refused.refusal())));
        } else if (event instanceof Event.ResumePreviewed previewed) {
            job.setResume(before.with(new ResumeState.Outcome(request().token(), previewed.plan())));
            setPending(Optional.empty());
        } else if (event instanceof Event.JobRevised revised) {
            revise(revised.inputs());
            job.currentStep().setNeeds(revised.needs());
        } else if (event instanceof Event.ResultSizeForgotten) {
            job.currentStep().forgetResultSize(now.timeMillis());
        } else if (event instanceof Event.NextStepReplaced replaced) {
            job.currentStep().setNext(replaced.next().orElse(null));
        } else if (event instanceof Event.StepsDiscarded discarded) {
            job.keepSteps(discarded.keptSteps());
        } else if (event instanceof Event.JobResumed resumed) {
            job.setResume(before.with(Optional.empty()).with(new ResumeState.Outcome(resumed.token(), resumed.plan())));
            record(new SuspensionChange.ResumeAnswered(resumed.plan()));
        } else {
            throw new InvariantViolation("no code applies " + event);
        }
    }

    private ResumeRequest request() {
        return job.resume().pending().orElseThrow().request();
    }

    private void setPending(Optional<Suspension.Pending> pending) {
        job.setResume(job.resume().with(job.resume().suspension().map(current -> current.with(pending))));
    }

    private void revise(Blob inputs) {
        JobSpec spec = request().applyTo(job.spec());
        if (!spec.artifacts().equals(job.spec().artifacts())) {
            addHistory(new SuspensionChange.JarsChanged(digests(job.spec()), digests(spec)));
        }
        job.setResume(
                job.resume().with(new ResumeState.Revision(job.currentStep().id(), inputs, job.submittedHash())));
        job.revise(spec);
    }

    private static List<String> digests(JobSpec spec) {
        return spec.artifacts().stream()
                .limit(MAX_DIGESTS_KEPT)
                .map(digest -> Limits.truncate(digest, DIGEST_KEPT))
                .toList();
    }

    private static ResumeAnswer brief(ResumeAnswer refusal) {
        return refusal instanceof ResumeAnswer.CheckFailed failed
                ? new ResumeAnswer.CheckFailed(failed.cause().brief())
                : refusal;
    }

    private void addHistory(SuspensionChange change) {
        job.remember(now, new JobHistoryEvent.SuspensionChanged(change));
    }

    private void record(SuspensionChange change) {
        addHistory(change);
        cluster.journal().add(now.timeMillis(), JournalApplier.of(job, new JobChange.SuspensionChanged(change)));
    }
}
