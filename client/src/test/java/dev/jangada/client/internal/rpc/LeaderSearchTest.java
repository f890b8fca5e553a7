package dev.jangada.client.internal.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.client.address.HostPort;
import dev.jangada.client.address.MasterAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderSearchTest {
    private final MasterAddresses addresses = MasterAddresses.parse("a:1,b:1,c:1");
    private final List<HostPort> masters = addresses.addresses();
    private final LeaderSearch search = new LeaderSearch(new ClusterView(addresses, ""), Duration.ofHours(1));
    private final CallFailure followsFirst =
            new CallFailure(CallFailure.Kind.ELSEWHERE, "follower", Optional.of(masters.get(0)), Optional.empty());

    @Test
    void silentMasterIsAskedAgainIfItStillHasAFollower() {
        search.failed(CallFailure.silent());
        search.failed(followsFirst);
        assertThat(search.target()).isEqualTo(masters.get(0));

        search.failed(CallFailure.silent());
        assertThat(search.target()).isEqualTo(masters.get(2));
    }

    @Test
    void masterThatFailedAtOnceWaitsForTheNextRound() {
        search.failed(CallFailure.ended());
        search.failed(followsFirst);

        assertThat(search.target()).isEqualTo(masters.get(2));
    }
}
