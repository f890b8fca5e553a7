package dev.jangada.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.check.Progress.Mark;
import dev.jangada.client.NoLeaderException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final Progress progress = new Progress();

    @Test
    void progressOfOtherJobsDoesNotHideAStalledOne() {
        Mark start = new Mark("step-1", 3);
        assertThat(progress.look(Map.of("ends", start, "steps", start, "commits", start, "stalls", start)))
                .hasSize(4);
        assertThat(progress.look(Map.of(
                        "steps",
                        new Mark("step-2", 0),
                        "commits",
                        new Mark("step-1", 4),
                        "stalls",
                        start,
                        "new",
                        start)))
                .containsExactly("stalls stays at 3 finished tasks of step step-1");
    }

    @Test
    void losingTasksIsNoProgressButFinishingThemAgainIs() {
        assertThat(progress.look(Map.of("job", new Mark("step-1", 5)))).isNotEmpty();
        assertThat(progress.look(Map.of("job", new Mark("step-1", 2)))).isNotEmpty();
        assertThat(progress.look(Map.of("job", new Mark("step-1", 3)))).isEmpty();
    }

    @Test
    void clusterWithoutALeaderMakesNoProgress() throws InterruptedException {
        List<String> stalled = Progress.await(
                () -> {
                    throw new NoLeaderException("nobody leads");
                },
                Duration.ZERO);
        assertThat(stalled).containsExactly("nobody leads");
    }
}
