package dev.jangada.chaos.hook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the agent in a child process. */
@Tag("processes")
@LongForm
class HookAgentIT {
    private static final String STEP = "dev.jangada.chaos.hook.Hooked#step";

    @TempDir
    private Path directory = Path.of("");

    private final BlockingQueue<String> said = new LinkedBlockingQueue<>();
    private final List<Process> processes = new ArrayList<>();
    private Path jar = Path.of("");
    private HookFile hooks = new HookFile(Path.of("target/unused.hooks"));

    @BeforeEach
    void prepare() {
        jar = directory.resolve("agent.jar");
        HookAgentJar.write(jar);
        hooks = new HookFile(directory.resolve("hooks"));
    }

    @AfterEach
    void end() {
        processes.forEach(Process::destroyForcibly);
    }

    private Process start() throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(HookAgentJar.options(jar, hooks));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Hooked.class.getName()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        processes.add(process);
        Thread reader = new Thread(() -> listen(process));
        reader.setDaemon(true);
        reader.start();
        return process;
    }

    private void listen(Process process) {
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            // The JDK warns about APIs that Byte Buddy uses.
            out.lines().filter(line -> !line.startsWith("WARNING: ")).forEach(said::add);
        } catch (UncheckedIOException | IOException e) {
            said.add(String.valueOf(e.getMessage()));
        }
    }

    private static void step(Process process) throws IOException {
        process.getOutputStream().write("step\n".getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    private String next() throws InterruptedException {
        String line = said.poll(Timeouts.LONG.toSeconds(), TimeUnit.SECONDS);
        return line == null ? "nothing" : line;
    }

    /** The process was started without hooks, so it has no agent yet. */
    private void attachTo(Process process) {
        assertThat(hooks.isFollowedBy(process.pid())).isFalse();
        assertThat(HookAgentJar.attach(jar, process.pid())).isTrue();
        assertThat(hooks.isFollowedBy(process.pid())).isTrue();
        assertThat(hooks.isArmed()).isTrue();
    }

    @Test
    void hooksAreArmedWhileTheProcessRuns() throws Exception {
        Process process = start();
        assertThat(next()).isEqualTo("ready");
        step(process);
        assertThat(next()).isEqualTo("stepped");

        Hook second = Hook.fail(STEP, Position.ENTRY, IOException.class).onTime(2);
        hooks.add(second);
        attachTo(process);
        step(process);
        assertThat(next()).isEqualTo("stepped");
        step(process);
        assertThat(next()).startsWith("failed: ").contains(second.toString());
        assertThat(hooks.timesReached(second)).isEqualTo(1);

        hooks.clear();
        hooks.add(Hook.halt(STEP, Position.EXIT));
        await().atMost(Timeouts.LONG).until(hooks::isArmed);
        step(process);
        assertThat(process.waitFor()).isEqualTo(137);
    }

    @Test
    void aPauseHoldsTheThreadUntilItIsReleased() throws Exception {
        Hook pause = Hook.pause(STEP, Position.EXIT);
        hooks.add(pause);
        Process process = start();
        step(process);
        await().atMost(Timeouts.LONG).until(() -> hooks.timesReached(pause) == 1);
        assertThat(next()).isEqualTo("ready");
        assertThat(said).isEmpty();
        hooks.release(pause);
        assertThat(next()).isEqualTo("stepped");
    }

    @Test
    void aProcessWithAHookThatMatchesNothingDoesNotStart() throws Exception {
        hooks.add(Hook.halt("dev.jangada.chaos.hook.Hooked#stride", Position.ENTRY));
        Process process = start();
        assertThat(process.waitFor()).isEqualTo(78);
        assertThat(next()).contains("declares no method stride", "renamed");
        assertThatThrownBy(hooks::isArmed).hasMessageContaining("declares no method stride");
    }

    @Test
    void aHookThatMatchesNothingIsReportedByARunningProcess() throws Exception {
        Process process = start();
        assertThat(next()).isEqualTo("ready");
        hooks.add(Hook.halt("dev.jangada.chaos.hook.Unhooked#step", Position.ENTRY));
        assertThat(HookAgentJar.attach(jar, process.pid())).isTrue();
        await().atMost(Timeouts.LONG)
                .untilAsserted(() -> assertThatThrownBy(hooks::isArmed)
                        .hasMessageContaining("no class dev.jangada.chaos.hook.Unhooked"));
    }
}
