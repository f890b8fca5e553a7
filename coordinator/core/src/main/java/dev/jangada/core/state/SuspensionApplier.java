package dev.jangada.core.state;

import dev.jangada.core.Blob;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.command.JobSpec;
import dev.jangada.core.command.ResumeRequest;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.value.ResumeState;
import dev.jangada.core.value.Suspension;
import java.util.List;
import java.util.Optional;

/**
 * Applies one event of a job's suspension or resumption for {@link EventApplier}. The texts are part of the state hash,
 * so changing one requires a new log format.
 */
record SuspensionApplier(ClusterState cluster, Job job, EntryPosition now, TransitionListener listener) {
    private static final int DIGEST_SHOWN = 12;

    void apply(Event.OfSuspension event) {
        ResumeState before = job.resume();
        if (event instanceof Event.JobSuspended suspended) {
            job.setResume(
                    before.with(Optional.of(new Suspension(suspended.failure(), now.timeMillis(), Optional.empty()))));
            suspended
                    .failure()
                    .ifPresentOrElse(
                            cause -> record(EventKind.JOB_FAILED, "failed and is held: " + cause.describe()),
                            () -> record(EventKind.OPERATION, "was paused"));
        } else if (event instanceof Event.CheckQueued queued) {
            setPending(Optional.of(
                    new Suspension.Pending(queued.request(), job.currentStep().id())));
            job.addCheck();
        } else if (event instanceof Event.ResumeRefused refused) {
            job.setResume(before.with(new ResumeState.Outcome(request().token(), true, refused.reason())));
            setPending(Optional.empty());
            job.stage(TaskKind.CHECK).orElseThrow().dropUnfinished(listener);
            record(EventKind.OPERATION, "was not resumed: " + refused.reason());
        } else if (event instanceof Event.ResumePreviewed previewed) {
            job.setResume(before.with(new ResumeState.Outcome(request().token(), false, previewed.kept())));
            setPending(Optional.empty());
        } else if (event instanceof Event.JobRevised revised) {
            revise(revised.inputs());
            job.currentStep().setNeeds(revised.needs());
        } else if (event instanceof Event.StepsDiscarded discarded) {
            job.keepSteps(discarded.keptSteps());
        } else if (event instanceof Event.JobResumed resumed) {
            job.setResume(before.with(Optional.empty())
                    .with(new ResumeState.Outcome(resumed.token(), false, resumed.kept())));
            record(EventKind.OPERATION, "was resumed and keeps " + resumed.kept());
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
            addHistory("changed its jars from " + digests(job.spec()) + " to " + digests(spec));
        }
        job.setResume(
                job.resume().with(new ResumeState.Revision(job.currentStep().id(), inputs, job.submittedHash())));
        job.revise(spec);
    }

    private static List<String> digests(JobSpec spec) {
        return spec.artifacts().stream()
                .map(digest -> Limits.truncate(digest, DIGEST_SHOWN))
                .toList();
    }

    private void addHistory(String what) {
        job.remember(now, new JobHistoryEvent.SuspensionChanged(Limits.truncate(what, Limits.REASON_LENGTH)));
    }

    private void record(EventKind kind, String what) {
        addHistory(what);
        cluster.journal().add(now.timeMillis(), JournalApplier.of(job, kind, what));
    }
}
