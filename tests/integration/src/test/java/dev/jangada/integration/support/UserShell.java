package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.Tier;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs the commands of a user in a directory, with {@code jangada} and the language packages at hand.
 *
 * @param directory the working directory, which also holds the warehouse
 * @param interpreter the Python or Node that comes first on the search path; a test that uses it must require it
 */
public record UserShell(Path directory, Tool interpreter) {
    public static final Path PACKAGES = ExternalCommand.PROJECT.resolve("plugins/scripts");

    public UserShell(Path directory) {
        this(directory, Tool.PYTHON_NEWEST);
    }

    /** Returns a process that runs a bash script. The variable {@code EXAMPLES} names the folder of the examples. */
    public ProcessBuilder command(String script) {
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-euo", "pipefail", "-c", script).directory(directory.toFile());
        Map<String, String> environment = builder.environment();
        environment.remove("JANGADA_MASTERS");
        environment.put("PATH", ExternalCommand.PROJECT.resolve("bin") + ":" + searchPath(interpreter));
        environment.put("EXAMPLES", ExternalCommand.PROJECT.resolve("examples").toString());
        environment.put("PYTHONPATH", PACKAGES.resolve("python").toString());
        environment.put("PYTHONDONTWRITEBYTECODE", "1");
        environment.put("NODE_PATH", nodeModules().toString());
        environment.put("JANGADA_WAREHOUSE", directory.resolve("warehouse").toString());
        return builder;
    }

    /** Returns a search path that begins with the programs of a tool. {@code mvn verify} sees no tool. */
    public static String searchPath(Tool first) {
        String path = System.getenv("PATH");
        return Tier.isBuild() ? path : first.directory().resolve("bin") + ":" + path;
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
