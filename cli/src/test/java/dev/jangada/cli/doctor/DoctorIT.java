package dev.jangada.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.doctor.Finding.Check;
import dev.jangada.cli.doctor.Finding.Result;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.embedded.EmbeddedCluster;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the doctor's checks on an embedded cluster. {@code FirstClusterIT} covers several hosts. */
class DoctorIT {
    private static List<Finding> examine(MasterAddresses masters, String... paths) {
        try (MasterClient client = new MasterClient(masters, Duration.ofSeconds(10))) {
            return new Doctor(client).examine(List.of(paths));
        }
    }

    @Test
    void healthyClusterPassesEveryCheck(@TempDir Path directory, @TempDir Path state) throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(state)) {
            await().atMost(Timeouts.SHORT)
                    .untilAsserted(() -> assertThat(examine(cluster.masters(), directory.toString()))
                            .noneMatch(finding -> finding.result() == Result.FAIL || finding.result() == Result.SKIP)
                            .anyMatch(finding -> finding.text().startsWith("3 clocks agree"))
                            .anyMatch(finding -> finding.text().endsWith("and writable.")));
        }
    }

    @Test
    void checksThatNeedAMasterAreSkippedWithoutOne() {
        List<Finding> findings = examine(MasterAddresses.parse("127.0.0.1:1"));

        assertThat(findings).extracting(Finding::check).containsExactly(Check.values());
        assertThat(findings)
                .extracting(Finding::result)
                .containsExactly(
                        Result.OK, Result.FAIL, Result.SKIP, Result.SKIP, Result.SKIP, Result.SKIP, Result.SKIP);
        assertThat(findings.get(1).text()).endsWith("127.0.0.1:1 (API): the connection is refused.");
    }
}
