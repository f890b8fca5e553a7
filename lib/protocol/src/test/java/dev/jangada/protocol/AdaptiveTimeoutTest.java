package dev.jangada.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AdaptiveTimeoutTest {
    private final AdaptiveTimeout timeout = new AdaptiveTimeout(Duration.ofSeconds(3));

    @Test
    void operationsThatExpireTogetherDoubleItOnce() {
        timeout.expired(Duration.ofSeconds(3));
        timeout.expired(Duration.ofSeconds(3));
        assertThat(timeout.current()).hasSeconds(6);
    }

    @Test
    void itGrowsToAnHour() {
        for (int i = 0; i < 100; i++) {
            timeout.expired(timeout.current());
        }
        assertThat(timeout.current()).hasHours(1);
    }

    @Test
    void slowSuccessKeepsItAndFastSuccessResetsIt() {
        timeout.expired(Duration.ofSeconds(6));
        timeout.completed(Duration.ofSeconds(7));
        assertThat(timeout.current()).hasSeconds(12);

        timeout.completed(Duration.ofMillis(5));
        assertThat(timeout.current()).hasSeconds(3);
    }
}
