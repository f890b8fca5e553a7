package dev.jangada.chaos.inject;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.docker.ContainerCluster;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.inject.ChaosTarget.Feature;
import dev.jangada.chaos.process.ProcessTarget;
import dev.jangada.chaos.testbed.TestBedCluster;
import dev.jangada.cli.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the faults of each target against {@code required-faults.txt}. */
class VariantsTest {
    private static final Path REQUIRED = Path.of("src/test/resources/required-faults.txt");
    private static final Path SCENARIOS = Path.of("../tests/architecture/src/test/resources/scenarios.txt");
    private static final Set<Feature> ALL = EnumSet.allOf(Feature.class);

    private record Row(String targets, String variant, String calls) {}

    private static List<Row> required() throws IOException {
        return Files.readAllLines(REQUIRED).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> (line + " | ").split("\\|"))
                .map(cells -> new Row(cells[0], cells[1].strip(), cells[2].strip()))
                .toList();
    }

    private static void assertSupports(String letter, ChaosTarget target) throws IOException {
        assertThat(target.variants().stream().map(Variant::toString))
                .doesNotHaveDuplicates()
                .containsAll(required().stream()
                        .filter(row -> row.targets().contains(letter))
                        .map(Row::variant)
                        .toList());
    }

    @Test
    void processesSupportTheirFaults(@TempDir Path directory) throws IOException {
        ProcessCluster.Config config =
                new ProcessCluster.Config(new LocalCluster.Size(3, 3, 1, "process"), false, options -> options);
        try (ChaosTarget target = new ProcessTarget(new ProcessCluster(directory, config, line -> {}), directory)) {
            assertSupports("p", target);
            assertThat(target.kinds()).containsExactly(FaultKind.values());
        }
    }

    @Test
    void containersSupportTheirFaults() throws IOException {
        ChaosTarget target = new RecordingTarget(3, 3, ContainerCluster.FEATURES);
        assertSupports("c", target);
        assertThat(target.unavailable()).containsKeys(FaultKind.DELAY, FaultKind.DISK_FULL, FaultKind.CLOCK);
        assertThat(target.unavailable().keySet()).doesNotContainAnyElementsOf(target.kinds());
    }

    @Test
    void hostsSupportTheirFaults() throws IOException {
        assertSupports("h", new RecordingTarget(3, 3, TestBedCluster.FEATURES));
    }

    @Test
    void containersCoverScenariosOfTheList() throws IOException {
        List<String> known = Files.readAllLines(SCENARIOS).stream()
                .filter(line -> line.contains(" | "))
                .map(line -> line.substring(0, line.indexOf(" | ")))
                .toList();
        assertThat(new RecordingTarget(3, 3, ContainerCluster.FEATURES)
                        .variants().stream().map(Variant::scenario).filter(id -> !id.isEmpty()))
                .doesNotHaveDuplicates()
                .hasSize(16)
                .isSubsetOf(known);
    }

    /** Injects and heals a variant while m1 leads, and returns the calls that began it. */
    private static String calls(RecordingTarget target, String name, long seed) throws Exception {
        List<String> masters = target.masters();
        Roles roles = new Roles(Optional.of("m1"), masters.subList(1, masters.size()), target.workers());
        Variant variant = target.variants().stream()
                .filter(each -> each.toString().equals(name))
                .findFirst()
                .orElseThrow();
        Optional<Injection> injection = variant.injector().begin(new Random(seed), roles);
        if (injection.isPresent()) {
            injection.get().heal();
        }
        assertThat(target.unhealed()).as("after healing %s", name).isEmpty();
        return target.calls();
    }

    @Test
    void variantsCallTheirPrimitivesAndHealThem() throws Exception {
        for (Row row : required()) {
            Random seeds = new Random(1);
            Set<String> seen = new HashSet<>(Set.of(""));
            for (int attempt = 0; attempt < 1_000 && !seen.contains(row.calls()); attempt++) {
                seen.add(calls(new RecordingTarget(3, 3, ALL), row.variant(), seeds.nextLong()));
            }
            assertThat(seen).as(row.variant()).contains(row.calls());
        }
    }

    @Test
    void aSeedDeterminesTheNodes() throws Exception {
        for (Row row : required()) {
            // How often a link flaps depends on the time.
            if (!row.calls().isEmpty() && !row.variant().endsWith("flapping")) {
                assertThat(calls(new RecordingTarget(3, 3, ALL), row.variant(), 7))
                        .isNotEmpty()
                        .isEqualTo(calls(new RecordingTarget(3, 3, ALL), row.variant(), 7));
            }
        }
    }

    @Test
    void aFaultBetweenPeersIsSkippedIfANodeHasNone() throws Exception {
        for (String name : List.of("half-open", "bridge", "one-way", "two-workers", "follower-unplugged")) {
            assertThat(calls(new RecordingTarget(1, 1, ALL), "partition/" + name, 1))
                    .isEmpty();
        }
    }
}
