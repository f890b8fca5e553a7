package dev.jangada.console.view;

import static dev.jangada.master.leader.SampleCluster.W1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.core.state.SlotUsage;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.GetUsageRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UsageViewTest {
    private final SampleCluster cluster = new SampleCluster();

    private List<String> shares(String by, long from, long to) {
        GetUsageRequest request = GetUsageRequest.newBuilder()
                .setBy(by)
                .setFromMillis(from)
                .setToMillis(to)
                .build();
        return UsageView.of(cluster.state(), request, cluster.now()).getSharesList().stream()
                .map(share -> share.getName() + " " + share.getSlotMillis())
                .toList();
    }

    @Test
    void endedAndLiveAttemptsAreSummedInWholeHours() {
        cluster.reduce(cluster.job("ana", Map.of("team", "ads", "run", "7"), 1), 0, 100, 1, "");
        cluster.pass(SlotUsage.HOUR_MILLIS);
        cluster.start(cluster.job("bob", Map.of(), 1), 0, W1);
        cluster.pass(300);

        assertThat(shares("", 0, 0)).containsExactly("bob 300", "ana 100");
        assertThat(shares("job", 0, 0)).containsExactly("count 400");
        assertThat(shares("label", 0, 0)).containsExactly("(none) 300", "run=7 100", "team=ads 100");
        assertThat(shares("", 50_000, SlotUsage.HOUR_MILLIS)).containsExactly("ana 100");
        assertThat(shares("", SlotUsage.HOUR_MILLIS, 0)).containsExactly("bob 300");
    }

    @Test
    void unknownGroupingIsRefused() {
        assertThatThrownBy(() -> shares("colour", 0, 0)).hasMessageContaining("use submitter, label or job");
    }
}
