package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CommandExtension;
import dev.jangada.cli.JangadaCommand;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.testsupport.Timeouts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Tests a command whose JVM runs out of resources. */
@Tag("processes")
class FatalErrorIT {
    @TempDir
    private Path directory;

    /** A command that starts some threads, which wait forever, and then fails to start another. */
    public static final class OutOfThreads implements CommandExtension {
        @Override
        public String name() {
            return "out-of-threads";
        }

        @Override
        public CommandLine command(Terminal console) {
            return new CommandLine(new Body());
        }

        @Command(name = "out-of-threads")
        private static final class Body implements Callable<Integer> {
            @Override
            public Integer call() {
                new Thread(Body::waitForEver, "holds the process").start();
                throw new OutOfMemoryError("unable to create native thread: possibly out of memory or process limits");
            }

            private static void waitForEver() {
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    @Test
    void processExitsWithAMessageDespiteBlockedThreads() throws IOException, InterruptedException {
        Path services = Files.createDirectories(directory.resolve("META-INF").resolve("services"));
        Files.writeString(services.resolve(CommandExtension.class.getName()), OutOfThreads.class.getName());
        Path log = directory.resolve("log.txt");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        directory + File.pathSeparator + System.getProperty("java.class.path"),
                        JangadaCommand.class.getName(),
                        "out-of-threads")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(process.exitValue()).isEqualTo(ExitCode.FAILED);
            assertThat(Files.readString(log))
                    .startsWith("jangada: cannot create more threads: raise the limit")
                    .hasLineCount(1);
        } finally {
            process.destroyForcibly();
        }
    }
}
