package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.Relays;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.config.ReconnectPolicy;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections between masters that stay open but deliver nothing, as when a host vanishes. */
class StaleConnectionIT {
    private static final RaftTuning USUAL = RaftTuning.cluster();
    private static final RaftTuning HASTY = new RaftTuning(
            USUAL.electionTimeoutMin(),
            USUAL.electionTimeoutMax(),
            USUAL.firstElectionMin(),
            USUAL.firstElectionMax(),
            USUAL.waitAfterStepDown(),
            USUAL.scale(),
            USUAL.segmentBytes(),
            USUAL.preallocatedBytes(),
            USUAL.snapshotEntries(),
            USUAL.retainedSnapshots(),
            USUAL.retainedEntries(),
            USUAL.snapshotAtStop(),
            new ReconnectPolicy.Times(Duration.ofSeconds(1), Duration.ofMillis(1_500), Duration.ofMillis(1_500)),
            USUAL.freeSpaceMinBytes());

    /** The Ratis hook that runs after a follower has appended entries and before it responds. */
    private static final String APPENDED = "RaftServerImpl.appendEntries.logComplete";

    @TempDir
    Path base;

    @Test
    void leaderReconnectsToAFollowerFromWhichNothingComes() throws Exception {
        try (Relays relays = new Relays();
                TestGroup group = TestGroup.behind(relays, base, 3, HASTY)) {
            group.register("w1");
            group.awaitEqualStates();
            String follower = group.followers().get(0);
            int before = relays.accepted(follower);

            relays.strand(follower);
            group.register("w2");

            group.awaitEqualStates();
            assertThat(relays.accepted(follower)).isGreaterThan(before);
        }
    }

    @Test
    void groupWithoutALeaderReconnectsAndElectsOne() throws Exception {
        try (Relays relays = new Relays();
                TestGroup group = TestGroup.behind(relays, base, 3, HASTY)) {
            group.register("w1");
            connectEachToEach(group, relays);

            group.masters.forEach(master -> relays.strand(master.id()));

            // The test does not wait for the leaderless period, which can be too short to observe.
            await().atMost(Timeouts.MEDIUM).ignoreExceptions().untilAsserted(() -> group.register("w2"));
            group.awaitEqualStates();
        }
    }

    /** Ratis sends the entry only once, and heartbeats do not acknowledge it. */
    @Test
    void leaderThatMissedTheAnswerToItsFirstEntryMakesRoomForAnother() throws Exception {
        try (Relays relays = new Relays();
                TestGroup group = TestGroup.behind(relays, base, 3, HASTY)) {
            group.register("w1");
            group.awaitEqualStates();
            RatisNode old = group.leader();
            long before = old.lastIndex();
            AtomicBoolean isCut = new AtomicBoolean();
            CodeInjectionForTesting.put(APPENDED, (follower, leader, none) -> {
                if (group.node(follower.toString()).lastIndex() > before && !isCut.getAndSet(true)) {
                    relays.cut(follower.toString());
                }
                return false;
            });
            try {
                group.crash(old.leadership().self());

                group.register("w2");
            } finally {
                CodeInjectionForTesting.remove(APPENDED);
            }
            assertThat(isCut).isTrue();
            group.awaitEqualStates();
        }
    }

    /** Opens all connections first. Masters connect lazily, and a connection opened later would work. */
    private static void connectEachToEach(TestGroup group, Relays relays) {
        for (MasterAddress master : group.masters) {
            await().atMost(Timeouts.SHORT).ignoreExceptions().until(() -> {
                group.leader().transferLeadership(master.id()).get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
                return group.node(master.id()).leadership().leaderReady();
            });
        }
        group.awaitEqualStates();
        assertThat(group.masters)
                .allSatisfy(master -> assertThat(relays.accepted(master.id())).isGreaterThanOrEqualTo(2));
    }
}
