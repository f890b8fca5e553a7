package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs the commands of a user in a directory, with {@code jangada} and the language packages at hand.
 *
 * @param directory the working directory, which also holds the warehouse
 */
public record UserShell(Path directory) {
    public static final Path PACKAGES = ExternalCommand.PROJECT.resolve("plugins/scripts");

    /** Returns a process that runs a bash script. The variable {@code EXAMPLES} names the folder of the examples. */
    public ProcessBuilder command(String script) {
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-euo", "pipefail", "-c", script).directory(directory.toFile());
        Map<String, String> environment = builder.environment();
        environment.remove("JANGADA_MASTERS");
        environment.put("PATH", ExternalCommand.PROJECT.resolve("bin") + ":" + pythonFirst());
        environment.put("EXAMPLES", ExternalCommand.PROJECT.resolve("examples").toString());
        environment.put("PYTHONPATH", PACKAGES.resolve("python").toString());
        environment.put("PYTHONDONTWRITEBYTECODE", "1");
        environment.put("NODE_PATH", nodeModules().toString());
        environment.put("JANGADA_WAREHOUSE", directory.resolve("warehouse").toString());
        return builder;
    }

    /** Returns a search path on which {@code python3} is that of {@code JANGADA_TEST_PYTHON}, if the variable is set. */
    public static String pythonFirst() {
        String python = System.getenv("JANGADA_TEST_PYTHON");
        return (python == null ? "" : Path.of(python).getParent() + ":") + System.getenv("PATH");
    }

    /** Skips the test loudly unless {@code python3} has cloudpickle and some further modules. */
    public static void requirePython(String... modules) {
        String imports = String.join(
                ", ",
                Stream.concat(Stream.of("cloudpickle"), Stream.of(modules)).toList());
        ProcessBuilder check = new ProcessBuilder(
                "sh",
                "-c",
                "python3 -c 'import importlib.util as u, sys; sys.exit(not all(map(u.find_spec, \"%s\".split(\", \"))))'"
                        .formatted(imports));
        check.environment().put("PATH", pythonFirst());
        boolean isFound = ExternalCommand.run(check).code() == 0;
        String reason = "skipped: set JANGADA_TEST_PYTHON to a Python with " + imports;
        if (!isFound) {
            System.err.println(reason);
        }
        Assumptions.assumeTrue(isFound, reason);
    }

    private Path nodeModules() {
        try {
            Path modules = Files.createDirectories(directory.resolve("node_modules"));
            if (!Files.exists(modules.resolve("jangada-mr"))) {
                Files.createSymbolicLink(modules.resolve("jangada-mr"), PACKAGES.resolve("node"));
            }
            return modules;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a script that must succeed, and returns everything that it printed. */
    public String succeed(String script) {
        ExternalCommand ran = ExternalCommand.run(command(script));
        assertThat(ran.code()).as(ran.out()).isZero();
        return ran.out();
    }

    /** Runs a script that must fail, and returns everything that it printed. */
    public String fail(String script) {
        ExternalCommand ran = ExternalCommand.run(command(script));
        assertThat(ran.code()).as(ran.out()).isNotZero();
        return ran.out();
    }

    /** Starts a script, which prints to the file {@code log}. */
    public Process start(String script) throws IOException {
        return command(script)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    public String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    public Path write(String file, String content) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        return Files.writeString(directory.resolve(file), content);
    }

    /** Returns the lines of all parts of an output, in the order of the parts. */
    public List<String> lines(String output) {
        return Parts.of(directory.resolve(output)).values().stream()
                .flatMap(String::lines)
                .toList();
    }

    /** Returns the processes of this machine that have a word on their command line. */
    public static List<ProcessHandle> processesWith(String word) {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        process.info().arguments().stream().flatMap(Stream::of).anyMatch(word::equals))
                .toList();
    }
}
