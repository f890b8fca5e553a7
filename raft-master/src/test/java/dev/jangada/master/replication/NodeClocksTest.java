package dev.jangada.master.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.replication.Leadership.MasterAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeClocksTest {
    private static final long DAY = 86_400_000;
    private static final long DATE = 1_000 * DAY;
    private static final List<MasterAddress> MASTERS = Stream.of("m1", "m2", "m3")
            .map(id -> new MasterAddress(id, id, id, ""))
            .toList();

    private long elapsed;
    private long ownError;
    private final NodeClocks clocks = new NodeClocks("m1", () -> DATE + elapsed + ownError, () -> elapsed);

    private void hear(String node, long error) {
        clocks.heard(node, DATE + elapsed + error, clocks.stampMillis());
    }

    @Test
    void ownClockIsOutvotedAsSoonAsItJumps() {
        hear("master/m2", 0);
        hear("master/m3", 0);
        ownError = 2 * DAY;

        assertThat(clocks.agreedDateMillis(MASTERS)).hasValue(DATE);
        assertThat(clocks.errors(List.of("master/m2", "master/m3")))
                .isEqualTo(Map.of("master/m1", 2 * DAY, "master/m2", 0L, "master/m3", 0L));
    }

    @Test
    void withoutAMajorityThereIsNoDate() {
        assertThat(clocks.agreedDateMillis(MASTERS)).isEmpty();
        hear("master/m2", DAY);
        hear("worker/w1", 0);
        assertThat(clocks.agreedDateMillis(MASTERS)).isEmpty();
        hear("master/m3", 0);
        assertThat(clocks.agreedDateMillis(MASTERS)).hasValue(DATE);
        elapsed += 60_000;
        assertThat(clocks.agreedDateMillis(MASTERS)).isEmpty();
    }

    @Test
    void workersOutvoteTheOnlyMaster() {
        ownError = -DAY;
        hear("worker/w1", 0);
        hear("worker/w2", 0);
        assertThat(clocks.errors(List.of("worker/w1", "worker/w2"))).containsEntry("master/m1", -DAY);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000, 3_000, 8_000, 60_000})
    void noDelayMakesARightClockWrong(int usualDelayMillis) {
        Random random = new Random(usualDelayMillis);
        List<String> workers = List.of("worker/w1", "worker/w2", "worker/w3", "worker/w4");
        for (int report = 0; report < 1_000; report++) {
            elapsed += 250;
            long delay = usualDelayMillis + random.nextInt(10_000);
            long sent = elapsed - random.nextLong(delay + 1);
            clocks.heard(workers.get(random.nextInt(workers.size())), DATE + sent, elapsed - delay);

            assertThat(clocks.errors(workers).values())
                    .allMatch(error -> Math.abs(error) <= NodeClocks.TOLERANCE_MILLIS);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {-DAY, -6_000, 6_000, DAY})
    void onePromptReadingShowsAWrongClock(long error) {
        hear("worker/w1", 0);
        elapsed += 1_000;
        hear("worker/w1", error);

        assertThat(clocks.errors(List.of("worker/w1"))).containsEntry("worker/w1", error);
    }

    @Test
    void readingWithTheStampOfAnotherLeaderIsIgnored() {
        clocks.heard("worker/w1", DATE - 8_000, clocks.stampMillis() + DAY);

        assertThat(clocks.errors(List.of("worker/w1"))).containsOnlyKeys("master/m1");
    }
}
