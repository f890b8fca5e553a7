package dev.jangada.master.view;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.value.Step;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.protocol.v1.AttemptRow;
import dev.jangada.protocol.v1.ListAttemptsResponse;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists the attempts of a job in pages. The attempts of a finished step are listed only while the state keeps that
 * step's results.
 */
public final class AttemptsView {
    private static final int PAGE = 5_000;

    private AttemptsView() {}

    /**
     * Returns the page that starts at the task {@code from}, or at the next task that still exists.
     *
     * @param from a task position, as defined by {@link #position}
     * @param sinceMillis attempts that ended before this time are omitted, unless their output was lost or voided (the
     *     state does not record when that happened)
     */
    public static ListAttemptsResponse.Builder page(Job job, ClusterState state, long from, long sinceMillis) {
        ListAttemptsResponse.Builder page = ListAttemptsResponse.newBuilder().setAtMillis(state.timeMillis());
        for (Job step : JobWithSteps.of(job, state).known()) {
            for (Stage stage : step.stages()) {
                long first = position(stage);
                for (long index = Math.max(0, from - first); index < stage.size(); index++) {
                    if (page.getAttemptsCount() >= PAGE) {
                        return page.setNext(String.valueOf(first + index));
                    }
                    stage.task((int) index)
                            .ifPresent(task -> task.attempts().forEach(attempt -> {
                                boolean isUndone = attempt.state() == AttemptState.OUTPUT_LOST
                                        || attempt.state() == AttemptState.VOIDED;
                                if (attempt.isLive() || isUndone || attempt.endedMillis() >= sinceMillis) {
                                    page.addAttempts(row(step, attempt));
                                }
                            }));
                }
            }
        }
        return page;
    }

    /**
     * Returns the position of a stage's first task. Positions are stable while attempts and steps are added and
     * removed.
     */
    private static long position(Stage stage) {
        return ((long) Step.number(stage.job()) << 40)
                + ((long) IdCodec.encode(stage.kind()).getNumber() << 32);
    }

    private static AttemptRow row(Job step, Attempt attempt) {
        return AttemptRow.newBuilder()
                .setId(attempt.toString())
                .setState(attempt.state().name())
                .setWorker(attempt.worker().worker().value())
                .setStartedAtMillis(attempt.slotSinceMillis())
                .setEndedAtMillis(attempt.endedMillis())
                .setRecords(records(step, attempt))
                .build();
    }

    public static long records(Job step, Attempt attempt) {
        return step.counter(
                attempt, attempt.task().id().kind() == TaskKind.REDUCE ? "reduce.input.records" : "map.input.records");
    }

    public static Stream<Attempt> attempts(Stage stage) {
        return IntStream.range(0, stage.size())
                .boxed()
                .mapMulti((index, all) ->
                        stage.task(index).ifPresent(task -> task.attempts().forEach(all)));
    }
}
