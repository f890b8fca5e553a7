package dev.jangada.console.view;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.retry.FailedAttempt;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.AttemptLog;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.GetJobLogsResponse;
import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogFileTail;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the logs of a job's attempts. Workers keep the log files; the masters keep the tail of the logs of failed
 * attempts.
 */
public final class LogView {
    private static final int LIVE_SHOWN = 200;

    private LogView() {}

    /** Expands a filter such as {@code map/3} to a prefix of attempt ids. An empty filter selects all attempts. */
    public static String prefix(StepId step, String asked) {
        return asked.isEmpty() || asked.startsWith("job-") ? asked : step + "/" + asked;
    }

    private static boolean matches(AttemptId attempt, String prefix) {
        return prefix.isEmpty() || (attempt + "/").startsWith(prefix + "/");
    }

    private static Stream<Attempt> matchingAttempts(Job job, String prefix) {
        return job.allStages().stream()
                .flatMap(AttemptsView::attempts)
                .filter(attempt -> matches(attempt.id(), prefix));
    }

    /**
     * Returns the workers that may have matching logs. The state does not record which workers ran finished steps or
     * summarized jobs, so all attached workers are included for those.
     */
    public static Set<String> holders(Job job, ClusterState state, SoftState soft, String prefix) {
        Set<String> holders = matchingAttempts(job, prefix)
                .map(attempt -> attempt.worker().worker().value())
                .collect(Collectors.toCollection(TreeSet::new));
        if ((job.taken().last() > 1 || job.isSummarized()) && (prefix.isEmpty() || holders.isEmpty())) {
            state.workers().stream()
                    .map(Worker::id)
                    .filter(soft::isAttached)
                    .forEach(worker -> holders.add(worker.value()));
        }
        return holders;
    }

    /**
     * Merges the logs that the masters keep with the workers' {@code answers}, keyed by worker. A worker's file is
     * preferred.
     */
    public static GetJobLogsResponse.Builder of(
            Job job, ClusterState state, SoftState soft, String prefix, Map<String, LogAnswer> answers) {
        Map<AttemptRef, AttemptLog> logs = new LinkedHashMap<>();
        job.recentFailures().stream()
                .filter(failed -> matches(failed.attempt(), prefix))
                .forEach(failed -> logs.put(IdCodec.encode(failed.attempt()), log(failed, state)));
        job.failureCause()
                .ifPresent(cause -> cause.task()
                        .filter(task -> matches(task.attempt(), prefix) && job.isSummarized())
                        .ifPresent(task -> logs.putIfAbsent(IdCodec.encode(task.attempt()), log(cause, task))));
        matchingAttempts(job, prefix)
                .filter(attempt -> attempt.isLive() || !prefix.isEmpty())
                .limit(LIVE_SHOWN)
                .forEach(attempt -> logs.putIfAbsent(IdCodec.encode(attempt.id()), log(attempt, state, soft)));
        GetJobLogsResponse.Builder response = GetJobLogsResponse.newBuilder();
        if (job.isSummarized()) {
            response.addGaps("The masters keep only the summary of this job, with the log tails of its last "
                    + Limits.FAILURES_OF_SUMMARIZED_JOB
                    + " failures. Other logs are shown if a worker still has them.");
        }
        answers.forEach((worker, answer) -> {
            for (int i = answer.getLogsCount() - 1; i >= 0; i--) {
                LogFileTail end = answer.getLogs(i);
                AttemptLog known = logs.computeIfAbsent(end.getAttempt(), attempt -> log(attempt, worker, state, soft));
                if (end.getLength() >= known.getText().length()) { // otherwise the masters have more text
                    boolean isCut = end.getTextBytes().size() < end.getLength();
                    logs.put(
                            end.getAttempt(),
                            known.toBuilder()
                                    .setText(end.getText())
                                    .setLength(end.getLength())
                                    .setSource((isCut ? "tail, read" : "read") + " from worker " + worker)
                                    .build());
                }
            }
            if (answer.getMore() > 0) {
                response.addGaps("Worker " + worker + " has " + Phrases.count(answer.getMore(), "older log")
                        + " that are not shown: name a task to see them.");
            }
        });
        return response.addAllLogs(logs.values());
    }

    private static AttemptLog log(AttemptRef ref, String worker, ClusterState state, SoftState soft) {
        AttemptLog dropped = AttemptLog.newBuilder()
                .setAttempt(ref)
                .setState("ENDED")
                .setWorker(WorkerToken.newBuilder().setWorker(worker))
                .build();
        try {
            AttemptId id = IdCodec.decode(ref);
            return state.attempt(id).map(attempt -> log(attempt, state, soft)).orElse(dropped);
        } catch (MalformedMessageException e) {
            return dropped; // only the worker's own description is available
        }
    }

    private static AttemptLog log(FailureCause cause, StopReason.TaskFailed task) {
        return AttemptLog.newBuilder()
                .setAttempt(IdCodec.encode(task.attempt()))
                .setWorker(IdCodec.encode(task.worker()))
                .setState("FAILED")
                .setSource("stored by the masters when the job failed")
                .setText(cause.logTail())
                .setMessage(CauseText.DETAILED.of(task.cause()))
                .build();
    }

    private static AttemptLog log(FailedAttempt failed, ClusterState state) {
        String ended = state.attempt(failed.attempt())
                .map(attempt -> attempt.state().name())
                .orElse("FAILED");
        return AttemptLog.newBuilder()
                .setAttempt(IdCodec.encode(failed.attempt()))
                .setState(ended)
                .setWorker(IdCodec.encode(failed.worker()))
                .setSource("stored by the masters when the attempt ended")
                .setText(failed.failure().logTail())
                .setMessage(CauseText.DETAILED.of(failed.failure().cause()))
                .setFile(file(state, failed.worker(), IdCodec.encode(failed.attempt())))
                .build();
    }

    private static AttemptLog log(Attempt attempt, ClusterState state, SoftState soft) {
        String heard = soft.log(attempt.id());
        return AttemptLog.newBuilder()
                .setAttempt(IdCodec.encode(attempt.id()))
                .setState(attempt.state().name())
                .setWorker(IdCodec.encode(attempt.worker()))
                .setSource(
                        heard.isEmpty()
                                ? "no log was found; the attempt wrote none, or its worker has dropped it"
                                        + " for newer logs"
                                : "reported by worker " + attempt.worker() + " while the attempt runs")
                .setText(heard)
                .setMessage(CauseText.DETAILED.endOf(attempt))
                .setFile(file(state, attempt.worker(), IdCodec.encode(attempt.id())))
                .build();
    }

    /** Returns the location of an attempt's log file. This must match the worker's naming scheme. */
    private static String file(ClusterState state, WorkerRef ref, AttemptRef attempt) {
        return state.worker(ref.worker())
                .map(Worker::profile)
                .map(profile -> ref.worker() + ":" + profile.directory() + "/logs/" + attempt.getJob() + "/"
                        + attempt.getStage().name().toLowerCase(Locale.ROOT) + "-" + attempt.getIndex() + "-"
                        + attempt.getNumber() + ".log")
                .orElse("");
    }
}
