package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.LogFormat;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.policy.FormatUpgrade.SupportedFormats;
import dev.jangada.core.state.ClusterState;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormatUpgradeTest {
    private static final int OLD = LogFormat.FIRST;

    private final Coordinator coordinator = new Coordinator(new ClusterState());

    private void begin() {
        coordinator.apply(new EntryPosition(1, 1, 1, OLD), new Command.BeginTerm("m1", 0));
    }

    private void expect(int raised, int own, Integer... others) {
        assertThat(FormatUpgrade.due(coordinator.state(), new SupportedFormats(own, List.of(others))))
                .contains(new Command.RaiseFormat(raised));
    }

    private void expectNothing(int own, Integer... others) {
        assertThat(FormatUpgrade.due(coordinator.state(), new SupportedFormats(own, List.of(others))))
                .isEmpty();
    }

    @Test
    void raisesToWhatAllMastersKnow() {
        begin();
        expect(3, 3);
        expect(3, 3, 3, 3);
        expect(3, 4, 5, 3);
        expectNothing(3, 3, OLD);
        expectNothing(OLD, 3, 3);
    }

    @Test
    void waitsForMastersThatWereNotHeard() {
        begin();
        expectNothing(3, 3, FormatUpgrade.UNHEARD);
    }

    @Test
    void founderDoesNotWaitForFoundersThatStartLater() {
        expect(3, 3, FormatUpgrade.UNHEARD, FormatUpgrade.UNHEARD);
        expectNothing(3, FormatUpgrade.UNHEARD, OLD);
    }

    @Test
    void raisesOnce() {
        begin();
        coordinator.apply(new EntryPosition(1, 2, 1, 3), new Command.RaiseFormat(3));
        expectNothing(3, 3, 3);
        expect(4, 4, 4, 4);
    }
}
