package dev.jangada.master.ratis.faults;

import static org.awaitility.Awaitility.await;

import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.Relays;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.faults.Network.Fate;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that real replicas elect a leader and commit, however slow their connections and messages are. */
class SlowGroupIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path base;

    /**
     * Waits until a leader has committed an entry and confirmed a read. A slow group may lose some leaders first. Each
     * split vote takes up to sixteen times the {@code latency} of a message.
     */
    private static void assertWorks(TestGroup group, Duration latency) {
        Duration timeout = Timeouts.LONG.plus(latency.multipliedBy(50));
        ConditionFactory patiently = await().atMost(timeout).ignoreExceptionsInstanceOf(ExecutionException.class);
        patiently.untilAsserted(() -> {
            RatisNode leader = group.leader(timeout);
            leader.propose(leader.leadership().term(), LogEntryCodec.batch(List.of(TestGroup.registration("w1"))))
                    .get();
        });
        patiently.untilAsserted(() -> group.leader(timeout).readPoint().get());
    }

    private void electOverSlowConnections(Duration opening) throws Exception {
        try (Relays relays = new Relays();
                TestGroup group = TestGroup.behind(relays, base, 3, RaftTuning.cluster())) {
            group.register("w0");
            group.awaitEqualStates();
            relays.delayOpening(opening);
            group.crash(group.leader().leadership().self());
            group.masters.forEach(master -> relays.cut(master.id()));

            assertWorks(group, Duration.ZERO);
        }
    }

    /** The time is longer than the one after which a master first replaces a connection. */
    @Test
    void leaderIsElectedAlthoughConnectionsOpenSlowly() throws Exception {
        electOverSlowConnections(Duration.ofSeconds(14));
    }

    @LongForm
    @ParameterizedTest
    @ValueSource(ints = {7, 30})
    void leaderIsElectedAtEachDelayOfConnections(int seconds) throws Exception {
        electOverSlowConnections(Duration.ofSeconds(seconds));
    }

    private void electOverSlowLinks(Duration latency) throws Exception {
        try (MessageProxies proxies = new MessageProxies(3);
                TestGroup group = TestGroup.behind(proxies, base, 3, RaftTuning.cluster())) {
            group.register("w0");
            group.awaitEqualStates();
            proxies.network.apply(message -> Fate.after(latency.toMillis()));
            group.crash(group.leader().leadership().self());

            assertWorks(group, latency);
        }
    }

    /** Every pre-vote times out, so no term begins. */
    @Test
    void leaderIsElectedAlthoughARoundTripIsLongerThanTheElectionTimeout() throws Exception {
        electOverSlowLinks(Duration.ofMillis(700));
    }

    @LongForm
    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void leaderIsElectedAtEachDelayOfMessages(int seconds) throws Exception {
        electOverSlowLinks(Duration.ofSeconds(seconds));
    }
}
