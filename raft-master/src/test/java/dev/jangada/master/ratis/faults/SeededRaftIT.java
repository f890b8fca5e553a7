package dev.jangada.master.ratis.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.faults.Episodes.Episode;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.testsupport.Tier;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs three and five real replicas through seeded schedules of faults. It checks that acknowledged entries survive,
 * that states are equal at equal indexes, that a follower skips the pre-vote only with enough {@link Witnesses}, and
 * that the group works again after the faults.
 *
 * <p>A seed determines the schedule, but not the timing of threads, so a failure may need several runs to recur. Set
 * {@code -Draft.seed=N} for the first seed, and {@code -Draft.minutes=M} to go on with the next seeds for that long.
 */
class SeededRaftIT {
    /** Frequent snapshots and a short log make a master that has missed a second or two need a snapshot. */
    private static final RaftTuning TUNING = RaftTuning.cluster().withSnapshots(25, 0, 2 << 10);

    private static final long FIRST_SEED =
            Long.getLong("raft.seed", Tier.isLongForm() ? System.currentTimeMillis() / 1_000 : 1);
    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("raft.minutes", Tier.isLongForm() ? 5 : 0));
    private static final int EPISODES = LENGTH.isZero() ? 6 : 12;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path base;

    @TestFactory
    Stream<DynamicTest> acknowledgedEntriesSurviveAndTheGroupRecovers() {
        long end = System.nanoTime() + LENGTH.toNanos();
        return Stream.iterate(FIRST_SEED, seed -> seed < FIRST_SEED + 2 || System.nanoTime() < end, seed -> seed + 1)
                .map(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed)));
    }

    private void run(long seed) throws Exception {
        int size = seed % 3 == 2 ? 5 : 3;
        List<Episode> schedule = Episodes.schedule(seed, EPISODES);
        System.out.println("seed " + seed + ", " + size + " replicas, schedule " + schedule);
        try (MessageProxies proxies = new MessageProxies(size);
                TestGroup group = TestGroup.behind(proxies, base.resolve("seed-" + seed), size, TUNING);
                History history = new History(group)) {
            proxies.witnesses.serve(group);
            // A master whose log is still empty cannot vote for one that has committed an entry.
            group.leader();
            await().atMost(Timeouts.SHORT)
                    .until(() -> group.running().values().stream().allMatch(node -> node.lastIndex() > 0));
            Episodes episodes = new Episodes(group, proxies);
            for (Episode episode : schedule) {
                System.out.println(episode + " after " + history.acknowledgedEntries() + " acknowledged entries");
                episodes.run(episode);
                history.assertNoViolation();
                assertThat(proxies.witnesses.violations()).isEmpty();
                assertNoMasterHasFailed(group);
            }
            history.stopProposing();
            await("a leader that commits")
                    .atMost(Timeouts.MEDIUM)
                    .until(() -> history.propose(group.leader(Timeouts.MEDIUM))
                            .handle((applied, failure) -> failure == null)
                            .get());
            episodes.finishReplacement();
            await().atMost(Timeouts.MEDIUM)
                    .untilAsserted(() -> assertThat(group.running().values().stream()
                                    .map(RatisNode::stateDigest)
                                    .distinct())
                            .as("the states of the replicas")
                            .hasSize(1));
            history.assertKeptBy(group.leader());
            assertNoMasterHasFailed(group);
            System.out.println("seed " + seed + " kept " + history.acknowledgedEntries()
                    + " acknowledged entries, and had " + proxies.witnesses.earlyElections() + " early elections");
        }
    }

    private static void assertNoMasterHasFailed(TestGroup group) {
        assertThat(group.fatal.ends()).allMatch(end -> end.startsWith(FatalErrorHandler.REMOVED + " "));
    }
}
