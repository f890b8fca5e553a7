package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.plan.StoredSplit;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.master.codec.AttemptCodec;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.protocol.v1.AttemptProgress;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.LogTail;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.SplitAffinity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Turns workers' reports into commands, and acknowledges each outcome once its command is decided. Owned by the leader
 * loop.
 */
final class WorkerReports {

    /** The outputs for which an implied report is in flight. Every reduce of a step may imply the same ones. */
    private final Set<AttemptId> impliedLosses = new HashSet<>();

    private final CommandBatcher proposals;
    private final PendingCommands pendingCommands;
    private final WorkerSessions sessions;
    private final SoftState soft;
    private final Listener listener;
    private final WorkerHealth health;

    /**
     * The first refusal of each attempt whose outcome is in flight. If splits are refused, the commit that follows them
     * is refused too, but only the first message names the limit.
     */
    private final Map<AttemptId, String> firstRefusals = new HashMap<>();

    WorkerReports(
            CommandBatcher proposals,
            PendingCommands pendingCommands,
            WorkerSessions sessions,
            SoftState soft,
            Listener listener,
            WorkerHealth health) {
        this.proposals = proposals;
        this.pendingCommands = pendingCommands;
        this.sessions = sessions;
        this.soft = soft;
        this.listener = listener;
        this.health = health;
    }

    /** Receives the progress and run times of attempts, for scheduling. */
    interface Listener {
        /** Called when a live attempt reports progress. The fraction may be unchanged. */
        void progressed(AttemptId attempt, double fraction);

        /** Called with the run time of an attempt that succeeded. */
        void ran(AttemptId attempt, long runMillis);
    }

    /** Returns the jobs for which {@code report} contains progress. */
    static Set<JobId> jobsInProgress(Report report) throws MalformedMessageException {
        Set<JobId> jobs = new HashSet<>();
        for (AttemptProgress progress : report.getProgressList()) {
            jobs.add(IdCodec.step(progress.getAttempt().getJob()).job());
        }
        return jobs;
    }

    /** Returns whether a report contains only liveness and progress, so that processing it is not urgent. */
    static boolean isHeartbeat(Report report) {
        return report.getStartedCount() == 0
                && report.getCommitRequestsCount() == 0
                && report.getOutcomesCount() == 0
                && report.getPlanChunksCount() == 0
                && report.getLostOutputsCount() == 0
                && report.getUploadsCount() == 0
                && report.getProbeResults().getRefusedCount() == 0
                && !report.getDraining();
    }

    /** Processes a report from {@code worker}. */
    void take(WorkerSession session, WorkerRef worker, Report report) throws MalformedMessageException {
        Set<AttemptRef> done = new HashSet<>();
        if (report.getStartedCount() > 0) {
            report.getOutcomesList().forEach(outcome -> done.add(outcome.getAttempt()));
        }
        for (AttemptRef started : report.getStartedList()) {
            if (!done.contains(started)) { // an outcome implies the start
                proposals.add(new Command.StartAttempt(IdCodec.decode(started), worker), CommandBatcher.Callback.NONE);
            }
        }
        for (PlanChunk chunk : report.getPlanChunksList()) {
            addSplits(worker, chunk);
        }
        // Lost outputs go before outcomes. In the other order:
        //  1. A reduce attempt fails because it cannot fetch a map output.
        //  2. The core ignores its report of that output, because the attempt has ended.
        //  3. The map task does not run again, and the next reduce attempt fails in the same way.
        for (LostOutput lost : report.getLostOutputsList()) {
            take(worker, lost);
        }
        for (AttemptRef request : report.getCommitRequestsList()) {
            AttemptId attempt = IdCodec.decode(request);
            sessions.of(worker).ifPresent(asking -> asking.requestedCommit(attempt));
            requestCommit(worker, attempt);
        }
        for (Outcome outcome : report.getOutcomesList()) {
            take(worker, outcome);
        }
        for (Outcome upload : report.getUploadsList()) {
            takeUpload(session, worker, upload);
        }
        for (AttemptProgress progress : report.getProgressList()) {
            AttemptId attempt = IdCodec.decode(progress.getAttempt());
            if (session.holds(attempt)) {
                double fraction = Double.isNaN(progress.getFraction()) ? 0 : progress.getFraction();
                soft.progressed(attempt, fraction);
                listener.progressed(attempt, fraction);
            }
        }
        for (LogTail log : report.getLogsList()) {
            AttemptId attempt = IdCodec.decode(log.getAttempt());
            if (session.holds(attempt)) {
                soft.logged(attempt, log.getText());
            }
        }
        takeMeasurements(worker, report);
        Command drain = new Command.DrainWorker(worker.worker());
        if (report.getDraining() && session.askForDrain() && !pendingCommands.isProposed(drain)) {
            proposals.add(drain, CommandBatcher.Callback.NONE);
        }
    }

    private void takeMeasurements(WorkerRef worker, Report report) {
        report.getRefusalsList().forEach(calls -> soft.refused(worker.worker(), calls));
        if (report.hasClock()) {
            soft.readClock(worker.worker(), report.getClock());
        }
        if (report.hasMetrics()) {
            soft.measured(worker.worker(), report.getMetrics());
            health.measured(worker.worker(), report.getMetrics().getResources());
            health.checkedAddress(
                    worker.worker(), report.getMetrics().getStaleAddress().isEmpty());
            health.checkedProgress(worker.worker(), report.getMetrics());
            health.probedStorage(worker.worker(), report.getMetrics().getUnreachableStorageList());
        }
        if (report.getLinkKilobitsPerSecond() != 0) {
            health.measuredLink(worker.worker(), report.getLinkKilobitsPerSecond());
        }
        if (report.hasProbeResults()) {
            health.probed(worker.worker(), report.getProbeResults());
        }
    }

    private void addSplits(WorkerRef worker, PlanChunk chunk) throws MalformedMessageException {
        AttemptId attempt = IdCodec.decode(chunk.getAttempt());
        if (pendingCommands.isEnding(attempt)) {
            return; // a duplicate, sent after the outcome
        }
        List<Blob> splits = IntStream.range(0, chunk.getSplitsCount())
                .mapToObj(i ->
                        StoredSplit.of(affinity(chunk, i), chunk.getSplits(i).toByteArray()))
                .toList();
        proposals.add(
                new Command.AddSplits(attempt, worker, chunk.getFirstIndex(), splits),
                (decision, applied) -> failIfImpossible(attempt, worker, decision));
    }

    private static Optional<StoredSplit.Affinity> affinity(PlanChunk chunk, int index) {
        SplitAffinity affinity =
                index < chunk.getAffinitiesCount() ? chunk.getAffinities(index) : SplitAffinity.getDefaultInstance();
        return switch (affinity.getInputCase()) {
            case CACHE_KEY -> Optional.of(new StoredSplit.Cached(affinity.getCacheKey()));
            case PART ->
                Optional.of(new StoredSplit.ResultPart(
                        affinity.getPart().getStep(), affinity.getPart().getIndex()));
            case INPUT_NOT_SET -> Optional.empty();
        };
    }

    /** Proposes a request for the right to commit. The session derives the grant from the state. */
    private void requestCommit(WorkerRef worker, AttemptId attempt) {
        if (pendingCommands.isEnding(attempt)) {
            return;
        }
        proposals.add(
                new Command.RequestCommit(attempt, worker),
                (decision, applied) -> failIfImpossible(attempt, worker, decision));
    }

    private void take(WorkerRef worker, Outcome outcome) throws MalformedMessageException {
        AttemptId attempt = IdCodec.decode(outcome.getAttempt());
        if (pendingCommands.isEnding(attempt)) {
            return; // a duplicate of an outcome in flight
        }
        Command command = switch (outcome.getOutcomeCase()) {
            case COMMITTED ->
                new Command.CommitAttempt(
                        attempt,
                        worker,
                        AttemptCodec.decode(outcome.getCommitted()),
                        new AttemptCodec.Statistics(
                                        outcome.getRunMillis(),
                                        outcome.getCommitted().getHotKey(),
                                        outcome.getUsage())
                                .decode(),
                        SlowLine.within(AttemptCodec.slowLines(outcome.getSlowLinesList()), outcome.getRunMillis()));
            case FAILED ->
                health.judge(
                        new Command.FailAttempt(attempt, worker, Codecs.FAILURE.decode(outcome.getFailed())),
                        outcome.getWasRefused());
            case RELEASED ->
                new Command.ReleaseAttempt(
                        attempt,
                        worker,
                        new ReleaseReason.ByWorker(outcome.getReleased()),
                        outcome.getExecutorKilled());
            case OUTCOME_NOT_SET -> throw new MalformedMessageException(attempt + " ended without an outcome");
        };
        if (outcome.hasCommitted()) {
            listener.ran(attempt, outcome.getRunMillis());
        }
        proposals.add(command, (decision, applied) -> {
            if (!failIfImpossible(attempt, worker, decision)) {
                settle(attempt, worker, decision);
            }
        });
    }

    private void takeUpload(WorkerSession session, WorkerRef worker, Outcome upload) throws MalformedMessageException {
        AttemptId output = IdCodec.decode(upload.getAttempt());
        if (!session.uploads().isInFlight(output)) {
            return;
        }
        UploadResult result = switch (upload.getFailed().getKind()) {
            case FETCH -> UploadResult.UNREADABLE;
            case PERMANENT -> UploadResult.REFUSED;
            default -> upload.hasCommitted() ? UploadResult.STORED : UploadResult.FAILED;
        };
        String cause =
                upload.hasReleased() ? upload.getReleased() : upload.getFailed().getMessage();
        proposals.add(
                new Command.ReportUpload(output, worker, result, Limits.truncate(cause, Limits.REASON_LENGTH)),
                (decision, applied) -> {
                    session.uploads().ended(output);
                    sessions.of(worker).ifPresent(WorkerSession::markDirty);
                });
    }

    /** Fails the attempt if the core refused its command permanently. Otherwise the attempt would stay live forever. */
    private boolean failIfImpossible(AttemptId attempt, WorkerRef worker, Decision decision) {
        if (!(decision.reply() instanceof Reply.Refused refused)
                || (refused.code() != Refusal.INVALID && refused.code() != Refusal.LIMIT)) {
            return false;
        }
        String message = firstRefusals.computeIfAbsent(attempt, first -> refused.message());
        if (!pendingCommands.isEnding(attempt)) {
            fail(attempt, worker, message);
        }
        return true;
    }

    private void fail(AttemptId attempt, WorkerRef worker, String message) {
        Failure failure = new Failure(Failure.Kind.PERMANENT, message, "");
        proposals.add(
                new Command.FailAttempt(attempt, worker, failure), (next, applied) -> settle(attempt, worker, next));
    }

    /**
     * Acknowledges an outcome whose command was decided. An earlier acknowledgement could lose the outcome:
     *
     * <ol>
     *   <li>A worker reports that an attempt has finished. The leader acknowledges it, and the worker forgets the
     *       attempt.
     *   <li>The leader fails before the command commits, or the command is refused because its term is over.
     *   <li>The next leader finds a live attempt that the worker does not hold, and sends the assignment again. The
     *       same attempt runs twice.
     * </ol>
     */
    private void settle(AttemptId attempt, WorkerRef worker, Decision decision) {
        firstRefusals.remove(attempt);
        if (isOfAnotherTerm(decision)) {
            return; // the worker resends the outcome to the next leader
        }
        soft.ended(attempt);
        sessions.of(worker).ifPresent(session -> session.settle(attempt));
    }

    private void take(WorkerRef worker, LostOutput report) throws MalformedMessageException {
        AttemptId reader = IdCodec.decode(report.getReader());
        AttemptId lost = IdCodec.decode(report.getLost());
        FetchErrorKind errorKind = AttemptCodec.decode(report.getErrorKind());
        Optional<Command.ReportOutputLost> command =
                health.judge(new Command.ReportOutputLost(reader, worker, lost, errorKind, report.getCause()));
        if (command.isEmpty()) {
            sessions.of(worker).ifPresent(session -> session.settleLoss(lost));
            return;
        }
        for (Command.ReportOutputLost implied : health.impliedBy(command.get())) {
            if (impliedLosses.add(implied.lost())) {
                proposals.add(implied, (decision, applied) -> impliedLosses.remove(implied.lost()));
            }
        }
        proposals.add(command.get(), (decision, applied) -> {
            if (!isOfAnotherTerm(decision)) {
                sessions.of(worker).ifPresent(session -> session.settleLoss(lost));
            }
        });
    }

    private static boolean isOfAnotherTerm(Decision decision) {
        return decision.reply() instanceof Reply.Refused refused && refused.code() == Refusal.STALE_TERM;
    }
}
