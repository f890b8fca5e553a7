package dev.jangada.master.codec;

import dev.jangada.core.command.AttemptResult.Checked;
import dev.jangada.core.command.ResumeRequest;
import dev.jangada.core.value.ResumeState;
import dev.jangada.core.value.Suspension;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.ResumeChanges;
import dev.jangada.protocol.v1.ResumeOutcome;
import dev.jangada.protocol.v1.SavedResume;
import dev.jangada.protocol.v1.SavedRevision;
import dev.jangada.protocol.v1.SavedSuspension;
import java.util.Optional;

/** Converts requests to resume a job, and the state of a suspended job, to and from protobuf. */
public final class ResumeCodec {
    private ResumeCodec() {}

    static ResumeChanges encode(ResumeRequest request) {
        ResumeChanges.Builder changes = ResumeChanges.newBuilder()
                .setToken(request.token())
                .addAllArtifacts(request.artifacts())
                .setFromStep(request.fromStep())
                .setKeepResults(request.keepsResults())
                .setDryRun(request.isDryRun());
        request.skippableRecords().ifPresent(changes::setSkippableRecords);
        return changes.build();
    }

    /** Decodes a request. The core checks its values. */
    public static ResumeRequest decode(ResumeChanges changes) {
        return new ResumeRequest(
                changes.getToken(),
                changes.getArtifactsList(),
                changes.hasSkippableRecords() ? Optional.of(changes.getSkippableRecords()) : Optional.empty(),
                changes.getFromStep(),
                changes.getKeepResults(),
                changes.getDryRun());
    }

    static CheckOutcome encode(Checked checked) {
        CheckOutcome.Builder outcome = CheckOutcome.newBuilder()
                .setInputs(BlobCodec.encode(checked.inputs()))
                .setFreshInputs(BlobCodec.encode(checked.freshInputs()));
        checked.changes()
                .forEach(change -> outcome.addChangesBuilder()
                        .setStep(change.step())
                        .setOfReduces(change.isOfReduces())
                        .setIncompatible(change.isIncompatible())
                        .setReason(change.reason()));
        return outcome.build();
    }

    static Checked decode(CheckOutcome outcome) {
        return new Checked(
                BlobCodec.decode(outcome.getInputs()),
                BlobCodec.decode(outcome.getFreshInputs()),
                outcome.getChangesList().stream()
                        .map(change -> new Checked.Change(
                                change.getStep(), change.getOfReduces(), change.getIncompatible(), change.getReason()))
                        .toList());
    }

    public static ResumeOutcome encode(ResumeState.Outcome outcome) {
        return ResumeOutcome.newBuilder()
                .setToken(outcome.token())
                .setRefused(outcome.isRefused())
                .setMessage(outcome.message())
                .build();
    }

    static SavedResume encode(ResumeState state) {
        SavedResume.Builder saved = SavedResume.newBuilder().setVersion(state.version());
        state.suspension().map(ResumeCodec::encode).ifPresent(saved::setSuspension);
        state.outcome().map(ResumeCodec::encode).ifPresent(saved::setOutcome);
        state.revision()
                .ifPresent(revision -> saved.setRevision(SavedRevision.newBuilder()
                        .setStep(revision.step().value())
                        .setInputs(BlobCodec.encode(revision.inputs()))
                        .setSubmittedHash(revision.submittedHash())));
        return saved.build();
    }

    private static SavedSuspension encode(Suspension suspension) {
        SavedSuspension.Builder saved = SavedSuspension.newBuilder().setSinceMillis(suspension.sinceMillis());
        suspension.failure().map(StateCodec::encode).ifPresent(saved::setFailure);
        suspension
                .pending()
                .ifPresent(pending -> saved.setPending(encode(pending.request()))
                        .setPendingStep(pending.step().value()));
        return saved.build();
    }

    static ResumeState decode(SavedResume saved) throws MalformedMessageException {
        SavedRevision revision = saved.getRevision();
        ResumeOutcome outcome = saved.getOutcome();
        return new ResumeState(
                saved.hasSuspension() ? Optional.of(decode(saved.getSuspension())) : Optional.empty(),
                saved.getVersion(),
                saved.hasRevision()
                        ? Optional.of(new ResumeState.Revision(
                                IdCodec.step(revision.getStep()),
                                BlobCodec.decode(revision.getInputs()),
                                revision.getSubmittedHash()))
                        : Optional.empty(),
                saved.hasOutcome()
                        ? Optional.of(
                                new ResumeState.Outcome(outcome.getToken(), outcome.getRefused(), outcome.getMessage()))
                        : Optional.empty());
    }

    private static Suspension decode(SavedSuspension saved) throws MalformedMessageException {
        return new Suspension(
                saved.hasFailure() ? Optional.of(StateCodec.decode(saved.getFailure())) : Optional.empty(),
                saved.getSinceMillis(),
                saved.hasPending()
                        ? Optional.of(new Suspension.Pending(
                                decode(saved.getPending()), IdCodec.step(saved.getPendingStep())))
                        : Optional.empty());
    }
}
