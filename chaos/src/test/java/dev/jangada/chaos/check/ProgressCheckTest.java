package dev.jangada.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.check.ProgressCheck.JobProgress;
import dev.jangada.client.NoLeaderException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgressCheckTest {
    private final ProgressCheck progress = new ProgressCheck();

    @Test
    void progressOfOtherJobsDoesNotHideAStalledOne() {
        JobProgress start = new JobProgress("step-1", 3);
        assertThat(progress.update(Map.of("ends", start, "steps", start, "commits", start, "stalls", start)))
                .hasSize(4);
        assertThat(progress.update(Map.of(
                        "steps",
                        new JobProgress("step-2", 0),
                        "commits",
                        new JobProgress("step-1", 4),
                        "stalls",
                        start,
                        "new",
                        start)))
                .containsExactly("stalls stays at 3 finished tasks of step step-1");
    }

    @Test
    void losingTasksIsNoProgressButFinishingThemAgainIs() {
        assertThat(progress.update(Map.of("job", new JobProgress("step-1", 5)))).isNotEmpty();
        assertThat(progress.update(Map.of("job", new JobProgress("step-1", 2)))).isNotEmpty();
        assertThat(progress.update(Map.of("job", new JobProgress("step-1", 3)))).isEmpty();
    }

    @Test
    void clusterWithoutALeaderMakesNoProgress() throws InterruptedException {
        List<String> stalled = ProgressCheck.await(
                () -> {
                    throw new NoLeaderException("there is no leader");
                },
                () -> Duration.ZERO);
        assertThat(stalled).containsExactly("there is no leader");
    }
}
