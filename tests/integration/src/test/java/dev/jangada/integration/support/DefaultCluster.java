package dev.jangada.integration.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.testsupport.BuildSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a user gets from {@code jangada cluster start}: certificates, spare executors, only the JVM options of the
 * launcher, and the sandbox if bubblewrap is on the search path. Other clusters in tests trade these for a fast start.
 *
 * @param root a directory of the test, which holds that of the cluster
 */
public record DefaultCluster(Path root) {
    /** Parts of the options in the build's property {@code test.jvm} that the launcher never sets. */
    public static final List<String> OPTIONS_OF_THE_BUILD =
            List.of("BytecodeVerification", "CompileThresholdScaling=", "ArchiveRelocationMode");

    /** Starts three masters, and two workers with four slots each. */
    public void start() throws IOException {
        Files.createDirectory(gates());
        command("start", "--master-count", "3", "--worker-count", "2", "--slots", "4");
    }

    /** Returns the value for {@code --dir} of {@code jangada cluster}. */
    public Path directory() {
        return root.resolve("cluster");
    }

    /** Returns the only directory that jobs may read besides their inputs. */
    public Path gates() {
        return root.resolve("gates");
    }

    public LocalCluster processes() {
        return LocalCluster.open(directory(), line -> {});
    }

    public ProcessHandle process(String node) {
        return processes().pid(node).flatMap(ProcessHandle::of).orElseThrow();
    }

    /** Returns the value for {@code --masters}. */
    public String masters() {
        return processes().masters();
    }

    public Jangada connect() {
        return Jangada.connect(masters());
    }

    /** Runs {@code jangada cluster VERB}, and returns its standard output. */
    public String command(String verb, String... more) {
        return jangada(
                Stream.concat(Stream.of("cluster", verb, "--dir", directory().toString()), Stream.of(more))
                        .toArray(String[]::new));
    }

    /** Runs the launcher without the settings of the build, and returns its standard output. */
    public String jangada(String... arguments) {
        List<String> line = new ArrayList<>(
                List.of(ExternalCommand.PROJECT.resolve("bin/jangada").toString()));
        line.addAll(List.of(arguments));
        Path errors = root.resolve("errors");
        ProcessBuilder command = new ProcessBuilder(line).redirectError(errors.toFile());
        command.environment()
                .keySet()
                .removeIf(name -> name.startsWith("JANGADA_") && !name.equals("JANGADA_JAVA_HOME"));
        command.environment().put("JANGADA_ALLOW_READ", gates().toString());
        try {
            Process process = command.start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.onExit().join().exitValue())
                    .as(Files.readString(errors))
                    .isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks the defaults of each node, including those that a test has restarted. */
    public void assertNodesHaveTheDefaults() {
        assertThat(MasterAddresses.parse(masters()).security().credentials()).isPresent();
        for (String node : processes().layout().names()) {
            assertThat(process(node).info().commandLine().orElseThrow())
                    .contains("-Djangada.launcher=", "--security " + directory().resolve("security"))
                    .doesNotContain(OPTIONS_OF_THE_BUILD);
        }
    }

    /** Prints the end of each node's log. */
    public void printLogs() throws IOException {
        for (String node : processes().layout().names()) {
            Path log = processes().log(node);
            List<String> lines = BuildSummary.tail(log);
            System.out.println("The end of " + log + ":");
            lines.subList(Math.max(0, lines.size() - 5), lines.size()).forEach(System.out::println);
        }
    }
}
