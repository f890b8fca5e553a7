package dev.jangada.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A bash script that follows Markdown pages as a reader would. {@code tests/page-script} has the rules.
 *
 * <p>The script starts in an empty directory with {@code jangada} on the search path. The commands of a JDK and Maven
 * fail, because a reader may not have them.
 */
public final class PageScript {
    private final StringBuilder script = new StringBuilder();

    /** Appends commands that are not on a page. */
    public PageScript add(String commands) {
        script.append(commands).append('\n');
        return this;
    }

    /** Appends the blocks of a page, given by its path in the repository. */
    public PageScript follow(String page) {
        return add(ExternalCommand.succeed(
                CodeBlock.PROJECT.resolve("tests/page-script").toString(),
                CodeBlock.PROJECT.resolve(page).toString()));
    }

    /** Runs the script below {@code directory}, and fails the test with the script's trace if a command fails. */
    public void run(Path directory, Map<String, String> environment) throws IOException, InterruptedException {
        Path log = directory.resolve("script.log");
        var builder = new ProcessBuilder("bash", "-euxo", "pipefail", "-c", script.toString())
                .directory(Files.createDirectory(directory.resolve("work")).toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().removeAll(List.of("JANGADA_MASTERS", "JANGADA_ALLOW_WRITE", "CLASSPATH"));
        // The JDK that compiled the jars must also run them.
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("PATH", commands(directory) + ":" + UserShell.searchPath(Tool.PYTHON_NEWEST));
        variables.putAll(environment);
        Process shell = builder.start();
        try {
            int exitCode = shell.waitFor();
            String trace = Files.readString(log);
            assertThat(exitCode).as("%s", trace).isZero();
            System.out.println(trace);
        } finally {
            shell.descendants().forEach(ProcessHandle::destroy);
            shell.destroy();
        }
    }

    private static Path commands(Path directory) throws IOException {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("jangada"), CodeBlock.PROJECT.resolve("bin/jangada"));
        for (String name : List.of("java", "javac", "jar", "mvn")) {
            Path refusal = Files.writeString(
                    bin.resolve(name), "#!/bin/sh\necho 'an installation has no " + name + "' >&2\nexit 127\n");
            assertThat(refusal.toFile().setExecutable(true)).isTrue();
        }
        return bin;
    }
}
