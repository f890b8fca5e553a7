package dev.jangada.benchmarks.suite;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs a cluster of another Jangada build for {@code --against}, or does nothing if none was given. The other build is
 * driven only through its own launcher script and runs its own benchmark jar, so its API may differ from this one.
 */
final class OtherBuild implements AutoCloseable {
    private final Optional<Programs> programs;
    private final Optional<BenchmarkCluster> cluster;

    OtherBuild(Optional<Programs> programs, Path directory, List<String> options)
            throws IOException, InterruptedException {
        this.programs = programs;
        this.cluster = programs.isPresent()
                ? Optional.of(BenchmarkCluster.start(programs.get().launcher(), directory, options))
                : Optional.empty();
    }

    List<JangadaContestant> contestants() {
        return programs.isEmpty()
                ? List.of()
                : List.of(
                        new JangadaContestant(
                                "other build, cluster", programs.get(), cluster.map(BenchmarkCluster::masters)),
                        new JangadaContestant("other build, embedded", programs.get(), Optional.empty()));
    }

    List<ProcessHandle> workers() throws IOException {
        return cluster.isEmpty()
                ? List.of()
                : List.of(cluster.get().process("w1"), cluster.get().process("w2"));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (cluster.isPresent()) {
            cluster.get().close();
        }
    }
}
