package dev.jangada.client.internal.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.client.NoLeaderException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.testsupport.Slow;
import io.grpc.Status;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Runs searches on a virtual clock, which advances by 30 ms with each reading. */
class LeaderSearchTest {
    private static final CallFailure DOWN = CallFailure.of(Status.UNAVAILABLE
            .withCause(new ConnectException("Connection refused"))
            .asRuntimeException());
    private static final CallFailure ELECTING = CallFailure.of(Errors.exception(ErrorCode.NOT_READY, "no leader"));
    private static final CallFailure FOLLOWS_FIRST = CallFailure.of(Errors.exception(ErrorDetail.newBuilder()
            .setCode(ErrorCode.NOT_LEADER)
            .setLeaderAddress("a:1")
            .build()));

    private final MasterAddresses addresses = MasterAddresses.parse("a:1,b:1,c:1");
    private final List<HostPort> masters = addresses.addresses();
    private final List<String> notices = new ArrayList<>();
    private long nanos;
    private final RunningClock clock = new RunningClock(() -> nanos += 30_000_000);
    private final LeaderSearch search =
            new LeaderSearch(new ClusterView(addresses, ""), ClientTimeouts.DEFAULT, "SubmitJob", notices::add, clock);

    /** Fails one call every five seconds, until the search has lasted this long. */
    private void failFor(Duration time, Function<String, CallFailure> responseOf) {
        while (search.elapsed().compareTo(time) < 0) {
            Duration end = clock.now().plusSeconds(5);
            while (clock.now().compareTo(end) < 0) {
                Thread.onSpinWait();
            }
            search.failed(responseOf.apply(search.target().host()));
        }
    }

    @Test
    void wrongAddressesAreReportedSoon() {
        assertThatThrownBy(() -> failFor(Duration.ofSeconds(25), master -> DOWN))
                .isInstanceOf(NoLeaderException.class)
                .hasMessageContaining("Check the addresses");
        assertThat(search.mayHaveTakenEffect()).isFalse();
    }

    @Test
    void lostMajorityIsReportedSoon() {
        assertThatThrownBy(() -> failFor(Duration.ofSeconds(30), master -> master.equals("a") ? ELECTING : DOWN))
                .isInstanceOf(NoLeaderException.class);
    }

    /** The clock is virtual, and advances at each reading. */
    @Test
    void pausesDoNotGrowDuringAnElection() {
        RunningClock fine = new RunningClock(() -> nanos += 2_000_000);
        LeaderSearch electing = new LeaderSearch(
                new ClusterView(addresses, ""), ClientTimeouts.DEFAULT, "WatchJob", notices::add, fine);
        List<Duration> rounds = new ArrayList<>();
        while (rounds.size() < 3) {
            Duration start = electing.elapsed();
            masters.forEach(master -> electing.failed(ELECTING));
            rounds.add(electing.elapsed().minus(start));
        }
        assertThat(rounds).containsOnly(rounds.get(0));
    }

    @Test
    void electionIsAwaitedButNotForever() {
        Function<String, CallFailure> responses = master -> master.equals("c") ? DOWN : ELECTING;
        failFor(Duration.ofSeconds(170), responses);
        assertThatThrownBy(() -> failFor(Duration.ofSeconds(200), responses)).isInstanceOf(NoLeaderException.class);
        assertThat(search.mayHaveTakenEffect()).isFalse();
    }

    @Test
    @Slow
    void namedLeaderIsAwaitedAndCalledSlow() {
        Function<String, CallFailure> responses = master -> master.equals("a") ? CallFailure.silent() : FOLLOWS_FIRST;
        failFor(Duration.ofMinutes(9), responses);
        assertThat(notices).last().asString().startsWith("the leader a:1 is slow, and has not served SubmitJob");
        assertThatThrownBy(() -> failFor(Duration.ofMinutes(11), responses)).hasMessageContaining("a:1 is slow");
        assertThat(search.mayHaveTakenEffect()).isTrue();
    }

    @Test
    void leaderThatRefusesConnectionsIsNotCalledSlow() {
        assertThatThrownBy(() -> failFor(Duration.ofMinutes(4), master -> master.equals("a") ? DOWN : FOLLOWS_FIRST))
                .hasMessageStartingWith("no leader could be reached");
    }

    @Test
    void pauseOfThisProcessDoesNotCount() {
        nanos += Duration.ofHours(1).toNanos();
        search.failed(DOWN);
        assertThatThrownBy(() -> failFor(Duration.ofSeconds(25), master -> DOWN))
                .hasMessageContaining("not counting 3600 s in which this process was paused");
    }

    @Test
    void silentMasterIsAskedAgainIfItStillHasAFollower() {
        search.failed(CallFailure.silent());
        search.failed(FOLLOWS_FIRST);
        assertThat(search.target()).isEqualTo(masters.get(0));

        search.failed(CallFailure.silent());
        assertThat(search.target()).isEqualTo(masters.get(2));
    }

    @Test
    void masterThatFailedAtOnceWaitsForTheNextRound() {
        search.failed(CallFailure.ended());
        search.failed(FOLLOWS_FIRST);

        assertThat(search.target()).isEqualTo(masters.get(2));
    }
}
