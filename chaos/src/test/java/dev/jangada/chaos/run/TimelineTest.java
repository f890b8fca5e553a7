package dev.jangada.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.run.Timeline.Entry;
import dev.jangada.chaos.run.Timeline.Kind;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimelineTest {
    @Test
    void runSaysEveryTwentySecondsWhatItWaitsFor() {
        AtomicLong seconds = new AtomicLong();
        Timeline timeline = new Timeline(entry -> {}, () -> TimeUnit.SECONDS.toNanos(seconds.get()));
        timeline.waitsFor("a leader");

        while (seconds.incrementAndGet() <= 60) {
            if (seconds.get() == 10) {
                timeline.add(Kind.FAULT, "m1 is killed");
            } else if (seconds.get() == 25) {
                timeline.add(Kind.ELECTION, "this is not printed");
            }
            timeline.remind();
        }

        assertThat(timeline.entries())
                .filteredOn(entry -> entry.kind() == Kind.WAITING)
                .allMatch(entry -> entry.text().equals("waiting for a leader"))
                .extracting(Entry::at)
                .containsExactly(Duration.ofSeconds(30), Duration.ofSeconds(50));
    }
}
