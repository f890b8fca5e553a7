package dev.jangada.console.view.diagnosis;

import dev.jangada.core.AttemptId;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Stage;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.Phrases;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Extracts the engine's own warnings, such as those about hot keys, from the logs of running attempts. */
public final class EngineNotices {
    /** The prefix of the lines that the engine writes. */
    private static final String MARK = "jangada: ";

    /** The text that identifies a hot key warning. It must match the engine's message. */
    static final String OF_KEY = "and one task gets them all";

    private static final int MAX_NOTICES = 10;

    private EngineNotices() {}

    /** Returns the latest notice of each running attempt. Stops searching once it has found {@link #MAX_NOTICES}. */
    public static List<String> of(Collection<Stage> stages, ClusterState state, SoftState soft) {
        if (stages.stream().allMatch(stage -> stage.totals().live() == 0)) {
            return List.of();
        }
        return state.workers().stream()
                .flatMap(worker -> worker.live().stream())
                .filter(attempt -> stages.contains(attempt.task().stage()))
                .map(Attempt::id)
                .sorted()
                .flatMap(attempt -> notice(attempt, soft).stream())
                .limit(MAX_NOTICES)
                .toList();
    }

    private static Optional<String> notice(AttemptId attempt, SoftState soft) {
        return soft.log(attempt)
                .lines()
                .filter(line -> line.startsWith(MARK))
                .reduce((earlier, last) -> last)
                .map(line -> "Task " + Phrases.task(attempt.task()) + ": " + line.substring(MARK.length()) + ".");
    }
}
