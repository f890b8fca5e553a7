package dev.jangada.console.view.diagnosis;

import dev.jangada.core.AttemptId;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Stage;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Extracts the engine's own warnings, such as those about hot keys, from the logs of running attempts. */
public final class EngineNotices {
    /** The prefix of the lines that the engine writes. */
    private static final String MARK = "jangada: ";

    /** The text that identifies a hot key warning. It must match the engine's message. */
    static final String OF_KEY = "and one task gets them all";

    private static final int MAX_NOTICES = 10;

    private EngineNotices() {}

    /** Returns the latest notice of each running attempt. Stops searching once it has found {@link #MAX_NOTICES}. */
    public static List<String> of(Collection<Stage> stages, SoftState soft) {
        List<String> notices = new ArrayList<>();
        for (Stage stage : stages) {
            for (int i = 0; i < stage.size() && notices.size() < MAX_NOTICES; i++) {
                if (stage.state(i) == TaskState.RUNNING) {
                    stage.task(i).orElseThrow().attempts().stream()
                            .filter(Attempt::isLive)
                            .map(Attempt::id)
                            .forEach(attempt -> add(attempt, soft, notices));
                }
            }
        }
        return notices;
    }

    private static void add(AttemptId attempt, SoftState soft, List<String> notices) {
        soft.log(attempt)
                .lines()
                .filter(line -> line.startsWith(MARK))
                .reduce((earlier, last) -> last)
                .ifPresent(line -> notices.add(
                        "Task " + Phrases.task(attempt.task()) + ": " + line.substring(MARK.length()) + "."));
    }
}
