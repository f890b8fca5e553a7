package dev.jangada.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the part of the README that works from a clone. {@code .ci/run} runs its first two commands. */
@Tag("processes")
class ReadmeIT {
    @TempDir
    private Path directory;

    private static List<String> blocks(String language) throws IOException {
        return CodeBlock.readAll(CodeBlock.PROJECT.resolve("README.md")).stream()
                .filter(block ->
                        block.language().equals(language) && block.comment().contains("ReadmeIT"))
                .map(CodeBlock::code)
                .toList();
    }

    @Test
    void programIsAPartOfItsFile() throws IOException {
        assertThat(Files.readString(CodeBlock.PROJECT.resolve("examples/SubmitJob.java")))
                .contains(blocks("java").get(0).indent(8));
    }

    @Test
    void clientSubmitsAJobAndTheConsoleOpensAfterAFailover() throws Exception {
        // The links make the directory look like the clone, with its own directory "target".
        for (String name : List.of("bin", "cli", "examples")) {
            Files.createSymbolicLink(directory.resolve(name), CodeBlock.PROJECT.resolve(name));
        }
        List<String> commands = blocks("sh");
        assertThat(commands).hasSize(3);
        UserShell shell = new UserShell(directory);
        Path opened = directory.resolve("opened");
        Path browser = shell.write("browser", "#!/bin/sh\ntouch '" + opened + "'\n");
        assertThat(browser.toFile().setExecutable(true)).isTrue();

        Process session = shell.start("export BROWSER='" + browser + "'\n" + commands.get(0) + commands.get(1));
        try {
            await().atMost(Timeouts.LONG).until(() -> Files.exists(opened) || !session.isAlive());
            assertThat(opened).as(shell.read("log")).exists();
            assertThat(shell.read("log")).containsPattern("job-1 found [1-9][0-9]* distinct words");
        } finally {
            shell.succeed(commands.get(2));
            session.descendants().forEach(ProcessHandle::destroy);
            session.destroy();
        }
    }
}
