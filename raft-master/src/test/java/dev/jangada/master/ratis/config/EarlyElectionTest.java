package dev.jangada.master.ratis.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.ratis.config.EarlyElection.Testimony;
import dev.jangada.protocol.v1.Reachability;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In each test, m1 has led term 7, and m3 decides. */
class EarlyElectionTest {
    private static final long TERM = 7;
    private static final Set<String> THREE = Set.of("m1", "m2", "m3");
    private static final Set<String> FIVE = Set.of("m1", "m2", "m3", "m4", "m5");
    private static final Testimony OWN = upTo("m3", 10);
    private static final long WITNESS_TIMEOUT = EarlyElection.WITNESS_TIMEOUT.toNanos();

    private final EarlyElection election = new EarlyElection();

    private static Testimony upTo(String witness, long index) {
        return new Testimony(witness, TERM, TERM, index);
    }

    private void loseLeader(Reachability port, Testimony... others) {
        election.heard(TERM);
        election.streamEnded();
        election.probed(TERM, port, 0);
        for (Testimony other : others) {
            election.told(other, 0);
        }
    }

    private boolean standsAfter(Set<String> members, Testimony... others) {
        loseLeader(Reachability.CONNECTION_REFUSED, others);
        return election.shouldStand(OWN, members, WITNESS_TIMEOUT);
    }

    @Test
    void standsAtOnceWhenAllFollowersAgree() {
        loseLeader(Reachability.CONNECTION_REFUSED, upTo("m2", 9));
        assertThat(election.shouldStand(OWN, THREE, 0)).isTrue();
    }

    @Test
    void minorityNeverStands() {
        assertThat(standsAfter(THREE)).isFalse();
        assertThat(standsAfter(FIVE, upTo("m2", 9), upTo("m2", 9))).isFalse();
        assertThat(standsAfter(Set.of("m1", "m2", "m3", "m4"), upTo("m2", 9))).isFalse();
        assertThat(standsAfter(Set.of("m1", "m3"))).isFalse();
    }

    @Test
    void onlyMembersCount() {
        assertThat(standsAfter(THREE, upTo("m9", 9))).isFalse();
        assertThat(standsAfter(Set.of("m1", "m2", "m4"), upTo("m2", 9), upTo("m4", 9)))
                .isFalse();
    }

    @Test
    void onlyTheMostCompleteLogStands() {
        assertThat(standsAfter(THREE, upTo("m2", 11))).isFalse();
        assertThat(standsAfter(FIVE, upTo("m2", 9), upTo("m4", 9), upTo("m5", 11)))
                .isFalse();
        assertThat(standsAfter(THREE, new Testimony("m2", TERM, TERM - 1, 50))).isTrue();
    }

    @Test
    void lowestIdStandsAmongEqualLogs() {
        assertThat(standsAfter(FIVE, upTo("m2", 10), upTo("m4", 10))).isFalse();
        assertThat(standsAfter(FIVE, upTo("m4", 10), upTo("m5", 10))).isTrue();
    }

    @Test
    void majorityWaitsBrieflyForTheOtherFollowers() {
        loseLeader(Reachability.CONNECTION_REFUSED, upTo("m2", 9), upTo("m4", 9));
        assertThat(election.shouldStand(OWN, FIVE, WITNESS_TIMEOUT - 1)).isFalse();
        assertThat(election.shouldStand(OWN, FIVE, WITNESS_TIMEOUT)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = "CONNECTION_REFUSED", mode = EnumSource.Mode.EXCLUDE)
    void onlyARefusalIsEvidence(Reachability port) {
        loseLeader(port, upTo("m2", 9));
        assertThat(election.isWitness(TERM)).isFalse();
        assertThat(election.shouldStand(OWN, THREE, 0)).isFalse();
        assertThat(election.needsProbe(TERM)).isTrue();
    }

    @Test
    void requestOfTheLeaderRefutesAllEvidence() {
        loseLeader(Reachability.CONNECTION_REFUSED, upTo("m2", 9));
        election.heard(TERM);
        assertThat(election.isWitness(TERM)).isFalse();
        assertThat(election.probed(TERM, Reachability.CONNECTION_REFUSED, 0)).isFalse();
        assertThat(standsAfter(THREE)).isFalse();
    }

    @Test
    void evidenceAboutAnotherTermDoesNotCount() {
        assertThat(standsAfter(THREE, new Testimony("m2", TERM - 1, TERM - 1, 9)))
                .isFalse();
        election.heard(TERM + 1);
        election.streamEnded();
        assertThat(election.probed(TERM, Reachability.CONNECTION_REFUSED, 0)).isFalse();
    }

    @Test
    void testimonyExpires() {
        long later = EarlyElection.VALIDITY.toNanos();
        loseLeader(Reachability.CONNECTION_REFUSED, upTo("m2", 9));
        election.told(upTo("m4", 9), later);
        assertThat(election.shouldStand(OWN, FIVE, later + WITNESS_TIMEOUT)).isFalse();
    }
}
