package dev.jangada.chaos.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class VariantsTest {
    private static final Path SCENARIOS = Path.of("../tests/architecture/src/test/resources/scenarios.txt");

    /** Creating the Docker client does not contact an engine. */
    private static List<FaultVariant> all() throws IOException {
        try (DockerEngine engine = new DockerEngine()) {
            ContainerCluster cluster =
                    new ContainerCluster(engine, "none", Path.of("none"), new ContainerCluster.Config("none", 3, 3, 1));
            return ContainerTarget.variants(cluster).values().stream()
                    .flatMap(List::stream)
                    .toList();
        }
    }

    @Test
    void everyScenarioIsOnTheList() throws IOException {
        Set<String> known = Files.readAllLines(SCENARIOS).stream()
                .filter(line -> line.contains(" | "))
                .map(line -> line.substring(0, line.indexOf(" | ")))
                .collect(Collectors.toSet());
        List<String> played = all().stream()
                .map(FaultVariant::scenario)
                .filter(id -> !id.isEmpty())
                .toList();
        assertThat(known).containsAll(played);
        assertThat(played).doesNotHaveDuplicates().hasSizeGreaterThan(12);
    }

    @Test
    void kindsWithoutVariantsAreReportedAsUnavailable() throws IOException {
        try (DockerEngine engine = new DockerEngine()) {
            ContainerCluster cluster =
                    new ContainerCluster(engine, "none", Path.of("none"), new ContainerCluster.Config("none", 3, 3, 1));
            assertThat(ContainerTarget.variants(cluster))
                    .containsOnlyKeys(
                            FaultKind.KILL, FaultKind.PAUSE, FaultKind.PARTITION, FaultKind.SLOW, FaultKind.PREEMPT);
        }
    }
}
