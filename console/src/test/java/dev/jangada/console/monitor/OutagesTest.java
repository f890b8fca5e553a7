package dev.jangada.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.command.Command;
import dev.jangada.core.journal.Observation;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.master.text.JournalText;
import dev.jangada.protocol.v1.LeaderGap;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.PeerLink;
import dev.jangada.protocol.v1.Reachability;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first leader is elected at the time 1,000, and that of term 2 at 61,000. */
class OutagesTest {
    private final SampleCluster cluster = new SampleCluster();

    @BeforeEach
    void elect() {
        cluster.apply(new Command.RaiseFormat(2));
        cluster.pass(60_000);
        cluster.elect("m1");
    }

    private static MasterInfo.Builder master(String id, long fromTerm, long toTerm, long millis) {
        return down(id).setAlive(true)
                .setLeaderGap(LeaderGap.newBuilder()
                        .setFromTerm(fromTerm)
                        .setToTerm(toTerm)
                        .setMillis(millis));
    }

    private static MasterInfo.Builder witness(String id, long millis) {
        return master(id, 1, 2, millis);
    }

    private static MasterInfo.Builder undisturbed(String id) {
        return master(id, 0, 1, 0);
    }

    private static MasterInfo.Builder started(String id, long atMillis) {
        return master(id, 0, 2, 0).setStartedAtMillis(atMillis);
    }

    private static MasterInfo.Builder down(String id) {
        return MasterInfo.newBuilder().setId(id);
    }

    private String record(MasterInfo.Builder... masters) {
        Optional<Observation> outage = Outages.unrecorded(
                cluster.state(),
                Stream.of(masters).map(MasterInfo.Builder::build).toList());
        outage.ifPresent(it -> cluster.apply(new Command.RecordEvent(it)));
        return outage.map(JournalText::of).orElse("");
    }

    @Test
    void outageIsRecordedOnceWhenAMajorityHasAnsweredEvenByALaterLeader() {
        assertThat(record(witness("m1", 40_000), down("m2"), down("m3"))).isEmpty();
        cluster.elect("m2");

        MasterInfo.Builder[] masters = {witness("m1", 40_000), started("m2", 59_000), down("m3")};
        assertThat(record(masters))
                .matches("The cluster had no leader for 40(.0)? s: m2 and m3 were down or unreachable.");
        assertThat(record(masters)).isEmpty();
    }

    @Test
    void leaderThatNeverBecameReadyDoesNotHideTheOutage() {
        cluster.skipTerm();
        cluster.elect("m2");

        assertThat(record(master("m1", 2, 3, 40_000), master("m2", 2, 3, 40_000), down("m3")))
                .endsWith("m3 was down or unreachable.");
    }

    @Test
    void restartOfAllMastersHasNoTime() {
        assertThat(record(started("m1", 59_000), started("m2", 59_000), started("m3", 62_000)))
                .contains("an unknown time: m1, m2 and m3 were down");
    }

    @Test
    void masterThatWasCutOffIsNamedAndDoesNotLengthenTheOutage() {
        MasterInfo.Builder m1 = witness("m1", 20_000)
                .addLinks(PeerLink.newBuilder()
                        .setMaster("m2")
                        .setReachability(Reachability.REACHED)
                        .setHeldMillis(3_000));

        assertThat(record(m1, witness("m2", 900_000), down("m3"))).containsPattern("for 20(.0)? s: m2 and m3 were");
    }

    @Test
    void whatAMinorityHasSeenIsNoOutage() {
        assertThat(record(started("m1", 59_000), undisturbed("m2"), down("m3"))).isEmpty();
        assertThat(record(witness("m1", 60_000), undisturbed("m2"), undisturbed("m3")))
                .isEmpty();
    }

    @Test
    void neitherARollingRestartNorASlowFirstStartIsAnOutage() {
        assertThat(record(undisturbed("m1"), started("m2", 70_000), started("m3", 80_000)))
                .isEmpty();
        assertThat(record(started("m1", 500), started("m2", 500), started("m3", 500)))
                .isEmpty();
    }
}
