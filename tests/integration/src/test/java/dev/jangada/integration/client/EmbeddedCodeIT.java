package dev.jangada.integration.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.internal.classpath.SourceFileCompiler;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs code in an embedded cluster that is not on the class path, starts processes, or throws unusual exceptions. */
class EmbeddedCodeIT {
    private static final List<ProcessHandle> STARTED = new CopyOnWriteArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private static Jangada jangada;

    @TempDir
    private Path directory;

    /** Starts a process that has a child. With {@code wait=true} it blocks on their output, ignoring interrupts. */
    @SuppressCheck({Check.HOST, Check.STATE})
    static final class StartsProcesses implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            boolean waits = job.arguments().flag("wait");
            job.generate(1)
                    .map(n -> {
                        Process shell = new ProcessBuilder("sh", "-c", "sleep 300 & echo $!; wait").start();
                        long child = Long.parseLong(shell.inputReader().readLine());
                        STARTED.addAll(List.of(
                                shell.toHandle(), ProcessHandle.of(child).orElseThrow()));
                        return waits ? shell.getInputStream().read() : 0;
                    })
                    .discard();
        }
    }

    /** Throws an exception whose message cannot be read at its first record. */
    static final class ThrowsUnreadable implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.generate(2)
                    .map(n -> {
                        if (n == 0) {
                            throw new Unreadable();
                        }
                        return n;
                    })
                    .writeText();
        }
    }

    private static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeAll
    static void start() {
        jangada = Jangada.embedded();
    }

    @AfterAll
    static void stop() {
        jangada.close();
    }

    @AfterEach
    void endProcesses() {
        STARTED.forEach(ProcessHandle::destroyForcibly);
        STARTED.clear();
    }

    private String run(Class<? extends JobDefinition> type, String name) throws IOException {
        jangada.run(Job.of(type).output(directory.resolve(name)));
        return Files.readString(directory.resolve(name).resolve("part-m-00000"));
    }

    /** In jshell, a redefined class may keep its name. */
    @Test
    void classesOfOtherLoadersRunEvenIfTheyHaveOneName() throws Exception {
        for (String word : List.of("first", "second")) {
            Path jar = SourceFileCompiler.compile(
                    Files.writeString(directory.resolve("Words.java"), """
                    import dev.jangada.api.*;
                    class Words implements JobDefinition {
                        public void define(JobBuilder job) { job.generate(1).map(n -> "WORD").writeText(); }
                    }
                    """.replace("WORD", word)));
            try (URLClassLoader loader = new URLClassLoader(
                    new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
                assertThat(run(loader.loadClass("Words").asSubclass(JobDefinition.class), word))
                        .isEqualTo(word + "\n");
            }
        }
    }

    @Test
    void aLambdaRuns() throws IOException {
        JobDefinition lambda = job -> job.generate(1).writeText();
        assertThat(run(lambda.getClass(), "out")).isEqualTo("0\n");
    }

    @Test
    void aRecordIsSkippedWhenTheMessageOfItsExceptionThrows() {
        JobStatus end = jangada.run(
                Job.of(ThrowsUnreadable.class).output(directory.resolve("out")).skippableRecords(1));
        assertThat(end.counters()).containsEntry("jangada.records.skipped", 1L);
        assertThat(end.outputRecords()).isEqualTo(1);
    }

    @Test
    void processesEndWithTheJobAndThoseOfTheProgramStay() throws IOException {
        assumeChildrenAreListed();
        Process own = new ProcessBuilder("sleep", "300").start();
        try {
            jangada.run(Job.of(StartsProcesses.class));
            awaitEnd();
            assertThat(own.isAlive()).isTrue();
        } finally {
            own.destroyForcibly();
        }
    }

    @Test
    void processesOfABlockedAttemptEndWhenTheJobIsCancelled() {
        assumeChildrenAreListed();
        JobHandle job = jangada.submit(Job.of(StartsProcesses.class).arg("wait", "true"));
        await().atMost(Timeouts.SHORT).until(() -> !STARTED.isEmpty());
        job.cancel("enough");
        awaitEnd();
    }

    private static void assumeChildrenAreListed() {
        assumeTrue(
                Files.exists(Path.of("/proc/thread-self/children")),
                "this system does not list the children of a thread");
    }

    /** A process that has ended and was not reaped yet counts as alive, but has no command. */
    private static void awaitEnd() {
        assertThat(STARTED).hasSize(2);
        await().atMost(Timeouts.SHORT)
                .until(() -> STARTED.stream()
                        .allMatch(process -> process.info().command().isEmpty()));
    }
}
