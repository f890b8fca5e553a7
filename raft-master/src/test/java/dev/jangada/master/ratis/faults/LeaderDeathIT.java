package dev.jangada.master.ratis.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.EarlyElection;
import dev.jangada.master.ratis.faults.Network.Fate;
import dev.jangada.protocol.v1.Reachability;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No election timeout expires in these groups, so only evidence can end the term of their first leader, m1. */
class LeaderDeathIT {
    @TempDir
    private Path base;

    @Test
    void followerLeadsOnceThePortOfTheLeaderRefuses() throws Exception {
        try (TestGroup group = new TestGroup(base, 3, TestGroup.PATIENT).startLedByFirst()) {
            long term = replicate(group, "w1");

            group.crash("m1");

            assertThat(group.leader().leadership().term()).isEqualTo(term + 1);
        }
    }

    @Test
    void mostCompleteLogWinsTheFirstElectionWithoutTheFifthMaster() throws Exception {
        try (MessageProxies proxies = new MessageProxies(5);
                TestGroup group = start(proxies, 5)) {
            long term = replicate(group, "w1");
            proxies.network.apply(message -> message.from().equals("m1")
                            && (message.to().equals("m2") || message.to().equals("m3"))
                    ? Fate.DROP
                    : Fate.PASS);
            group.register("w2");

            group.crash("m5");
            group.crash("m1");

            assertThat(group.leader()).isSameAs(group.node("m4"));
            assertThat(group.leader().leadership().term()).isEqualTo(term + 1);
        }
    }

    @Test
    void rejectedLinksDeposeALeaderOnlyIfAMajorityHasThemTogether() throws Exception {
        try (MessageProxies proxies = new MessageProxies(3);
                TestGroup group = start(proxies, 3)) {
            long term = replicate(group, "w1");
            reject(proxies, "m3", term);
            proxies.network.heal();
            replicate(group, "w2");

            reject(proxies, "m2", term);

            await().during(EarlyElection.WITNESS_TIMEOUT.multipliedBy(3))
                    .atMost(Timeouts.SHORT)
                    .until(() -> group.node("m2").leadership().term() == term);
            group.register("w3");

            proxies.network.apply(message -> message.from().equals("m1") ? Fate.HOLD : Fate.PASS);
            proxies.breakStreamsTo("m3");

            await().atMost(Timeouts.SHORT)
                    .until(() -> group.node("m3").leadership().leaderReady());
            assertThat(proxies.witnesses.violations()).isEmpty();
        }
    }

    @Test
    void followersCallEachOtherBeforeAnyElection() throws Exception {
        try (MessageProxies proxies = new MessageProxies(3);
                TestGroup group = start(proxies, 3)) {
            replicate(group, "w0"); // A master without a leader probes all others.
            Set<String> probed = ConcurrentHashMap.newKeySet();
            proxies.network.apply(message -> {
                if (message.kind() == Message.Kind.PRE_VOTE && message.from().equals("(probe)")) {
                    probed.add(message.to());
                }
                return Fate.PASS;
            });

            // The leader probes only the followers that are silent.
            await().atMost(Timeouts.SHORT).until(() -> {
                group.register("w1");
                return probed.containsAll(Set.of("m2", "m3"));
            });
        }
    }

    private TestGroup start(MessageProxies proxies, int size) throws Exception {
        TestGroup group = TestGroup.unstartedBehind(proxies, base, size, TestGroup.PATIENT);
        proxies.witnesses.serve(group);
        return group.startLedByFirst();
    }

    private static void reject(MessageProxies proxies, String follower, long term) {
        proxies.network.apply(
                message -> message.from().equals("m1") && message.to().equals(follower) ? Fate.HOLD : Fate.PASS);
        proxies.witnesses.firewall(follower, Reachability.CONNECTION_REFUSED);
        proxies.breakStreamsTo(follower);
        await().atMost(Timeouts.SHORT).until(() -> proxies.witnesses.hasTestified(follower, term));
    }

    /** Commits an entry, waits until all masters have it, and returns its term. */
    private static long replicate(TestGroup group, String worker) throws Exception {
        long term = group.register(worker).term();
        RatisNode leader = group.leader();
        await().atMost(Timeouts.SHORT)
                .until(() ->
                        group.running().values().stream().allMatch(node -> node.lastIndex() == leader.lastIndex()));
        return term;
    }
}
