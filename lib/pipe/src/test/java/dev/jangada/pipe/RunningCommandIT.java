package dev.jangada.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.api.Command;
import dev.jangada.api.function.TaskContext;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules for external commands with real processes. */
@Timeout(120)
class RunningCommandIT {
    @TempDir
    private Path directory;

    private final Map<String, Long> counters = new TreeMap<>();

    private final TaskContext context = new TaskContext() {
        @Override
        public void count(String name, long n) {
            counters.merge(name, n, Long::sum);
        }

        @Override
        public boolean hasLocation() {
            return false;
        }

        @Override
        public String file() {
            return "";
        }

        @Override
        public long offset() {
            return 0;
        }

        @Override
        public long lineNumber() {
            return 0;
        }
    };

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(i -> "line number " + i).toList();
    }

    private List<String> run(Command command, List<String> input) throws InterruptedException {
        List<String> output = new ArrayList<>();
        try (RunningCommand running = start(command, output)) {
            for (String line : input) {
                running.input().writeUtf8(line + "\n");
                running.sendIfFull();
            }
            running.finish(context);
        }
        return output;
    }

    private static RunningCommand start(Command command, List<String> output) {
        return RunningCommand.start(
                command,
                List.of(new CommandScope.Input("a.txt", "file:/a.txt", 10, 20, true)),
                line -> output.add(line.toString()));
    }

    private List<String> shell(String script) throws InterruptedException {
        return run(Command.shell(script), List.of("a", "b"));
    }

    private static boolean isRunning(String pid) {
        try {
            return !Files.readString(Path.of("/proc", pid, "cmdline")).isEmpty(); // That of a zombie is empty.
        } catch (IOException e) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cat", "sort", "seq 1000000; cat > /dev/null", "tac", "cat | cat"})
    void twentyMegabytesDoNotDeadlock(String script) throws InterruptedException {
        assertThat(run(Command.shell(script), numbers(1_000_000)).size()).isEqualTo(1_000_000);
    }

    @Test
    void floodOnTheStandardErrorDoesNotDeadlock() throws InterruptedException {
        assertThat(run(Command.shell("sed 's/.*/reporter:counter:a,b,2/' >&2"), numbers(100_000)))
                .isEmpty();
        assertThat(counters).containsExactly(Map.entry("a.b", 200_000L));
    }

    @Test
    void failureNamesTheCommandItsCodeItsInputAndItsLastMessage() {
        assertThatThrownBy(() -> run(Command.shell("echo first >&2; printf 'no good' >&2; exit 3"), numbers(100_000)))
                .hasMessage(
                        "the command `echo first >&2; printf 'no good' >&2; exit 3` exited with code 3 on file a.txt,"
                                + " bytes 10 to 30; its last message was: no good");
    }

    @Test
    void failureInsideAPipelineFails() {
        assertThatThrownBy(() -> shell("false | cat")).hasMessageContaining("exited with code 1");
    }

    @Test
    void usualExitCodesOfPipelinesNameTheOptionThatAcceptsThem() throws InterruptedException {
        Command grep = Command.shell("grep absent | cat");
        Command head = Command.shell("sort | head -1");
        assertThatThrownBy(() -> run(grep, numbers(2))).hasMessageContaining("--ok-exit 1 ");
        assertThatThrownBy(() -> run(head, numbers(100_000))).hasMessageContaining("--ok-exit 141 ");
        assertThat(run(grep.okExit(1), numbers(2))).isEmpty();
        assertThat(run(head.okExit(141), numbers(100_000))).containsExactly("line number 0");
    }

    @Test
    void neitherAnAcceptedCodeNorALaterProgramHidesAFailure() throws InterruptedException {
        Command crash = Command.shell("(cat; echo Traceback >&2; exit 1) | grep line");
        assertThatThrownBy(() -> run(crash.okExit(1), numbers(2))).hasMessageContaining("writes nothing to standard");
        Command early = Command.shell("(cat; exit 3) | sort | head -1").okExit(141);
        assertThatThrownBy(() -> run(early, numbers(100_000))).hasMessageContaining("exited with code 3");
        assertThatThrownBy(() -> run(Command.shell("(cat; exit 4) | sort; echo done"), numbers(2)))
                .hasMessageContaining("exited with code 4");
        assertThat(run(Command.shell("grep absent || true; echo done"), numbers(2)))
                .containsExactly("done");
        assertThat(run(Command.shell("grep absent; echo done").okExit(1), numbers(2)))
                .containsExactly("done");
    }

    @Test
    void unreadInputFailsUnlessItIsAllowed() throws InterruptedException {
        Command head = Command.of("head", "-1");
        assertThatThrownBy(() -> run(head, numbers(100_000)))
                .hasMessageContaining("exited before it had read all of its input")
                .hasMessageContaining("--partial-input")
                .hasMessageNotContaining("roken pipe");
        assertThat(run(head.partialInput(), numbers(100_000))).containsExactly("line number 0");
    }

    @Test
    void unreadInputIsNoticedEvenIfItFitsIntoThePipe() {
        assertThatThrownBy(() -> shell("sleep 0.2; echo done")).hasMessageContaining("before it had read all");
    }

    @Test
    void outputOfABackgroundProcessIsNotCutOff() throws InterruptedException {
        assertThat(shell("cat; (sleep 0.3; echo late; sleep 0.3; echo later) &"))
                .containsExactly("a", "b", "late", "later");
    }

    @Test
    void backgroundProcessThatHoldsTheOutputOpenFailsAndIsKilled() {
        Path pid = directory.resolve("pid");
        assertThatThrownBy(() -> shell("cat; sleep 600 & echo $! > " + pid))
                .hasMessageContaining("still holds its output open");
        await().until(() -> !isRunning(Files.readString(pid).strip()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "setsid", "env -i"})
    @EnabledOnOs(OS.LINUX)
    void orphansAreKilled(String prefix) throws InterruptedException {
        String pid = shell("cat > /dev/null; (" + prefix + " sleep 600 > /dev/null 2>&1 & echo $!)")
                .get(0);
        await().until(() -> !isRunning(pid));
    }

    private List<String> shell(CommandSeries series, String script) throws InterruptedException {
        List<String> output = new ArrayList<>();
        try (RunningCommand running =
                series.start(Command.shell(script), List.of(), line -> output.add(line.toString()))) {
            running.finish(context);
        }
        return output;
    }

    @Test
    void commandsOfASeriesShareAGuardAndPreloadsButNoDirectory() throws InterruptedException {
        List<List<String>> runs = new ArrayList<>();
        try (CommandSeries series = new CommandSeries()) {
            for (int i = 0; i <= CommandSeries.COMMANDS_PER_GUARD; i++) {
                runs.add(shell(series, "printf '%s\\n' $JANGADA_COMMAND $PYTHONPATH $PWD *; : > litter"));
            }
        }
        assertThat(runs).allSatisfy(printed -> assertThat(printed).endsWith("*"));
        // A busy machine can cause an early replacement of the guard.
        assertThat(runs.stream().map(printed -> printed.get(0)).distinct()).hasSizeBetween(2, 20);
        assertThat(runs.stream().map(printed -> printed.get(1)).distinct()).hasSize(1);
        assertThat(runs.stream().map(printed -> printed.get(2))).doesNotHaveDuplicates();
        assertThat(runs.get(0).subList(1, 3)).noneMatch(path -> Files.exists(Path.of(path)));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void seriesLeavesNoProcessBehind() throws InterruptedException {
        List<String> detached = new ArrayList<>();
        try (CommandSeries series = new CommandSeries()) {
            String inGroup =
                    shell(series, "env -i sleep 600 &> /dev/null & echo $!").get(0);
            await().until(() -> !isRunning(inGroup));
            // This one holds the standard error open. It has left the group, so it may live as long as the series.
            detached.addAll(shell(series, "setsid sleep 600 > /dev/null & echo $!"));
            assertThatThrownBy(() -> shell(series, "exit 3")).hasMessageContaining("code 3");
            detached.addAll(shell(series, "setsid -f sh -c 'echo $$; exec sleep 600 > /dev/null' 2> /dev/null"));
        }
        assertThat(detached).hasSize(2);
        await().until(() -> detached.stream().noneMatch(RunningCommandIT::isRunning));
    }

    @Test
    void commandDoesNotSeeAnOrderlyEndOfAFailedInput() throws Exception {
        Path started = directory.resolve("started");
        Path ended = directory.resolve("ended");
        try (RunningCommand unused =
                start(Command.shell("touch " + started + "; cat; touch " + ended), new ArrayList<>())) {
            await().until(() -> Files.exists(started));
        }
        assertThat(ended).doesNotExist();
    }

    /**
     * Idle processes stand between the two ends of a pipe in the process tree, so that killing them one by one takes
     * time.
     */
    @ParameterizedTest
    @ValueSource(strings = {"", "setsid"})
    @EnabledOnOs(OS.LINUX)
    void noProcessSeesAnotherOneBeingKilled(String prefix) throws Exception {
        for (int round = 0; round < 5; round++) {
            Path started = directory.resolve("started" + round);
            Path ended = directory.resolve("ended" + round);
            String reader = prefix + " sh -c ': > " + started + "; read -r line; : > " + ended + "'";
            String script = "sleep 600 | (for i in $(seq 100); do sleep 600 & done; " + reader + "; :)";
            try (RunningCommand unused = start(Command.shell(script), new ArrayList<>())) {
                await().until(() -> Files.exists(started));
            }
            assertThat(ended).doesNotExist();
        }
    }

    @Test
    void interruptEndsTheWaitAndTheProcess() throws Exception {
        Path pid = directory.resolve("pid");
        FutureTask<List<String>> task = new FutureTask<>(() -> shell("echo $$ > " + pid + "; exec sleep 600"));
        Thread thread = new Thread(task);
        thread.start();
        await().until(() -> Files.exists(pid) && Files.size(pid) > 0);
        thread.interrupt();
        assertThatThrownBy(task::get).hasCauseInstanceOf(InterruptedException.class);
        await().until(() -> !isRunning(Files.readString(pid).strip()));
    }

    @Test
    void killedCommandMentionsMemory() {
        assertThatThrownBy(() -> shell("kill -9 $$")).hasMessageContaining("137 (killed, perhaps for memory)");
    }

    @Test
    void killedSupervisorFails() {
        assertThatThrownBy(() -> shell("cat; kill -9 $PPID"))
                .hasMessageContaining("was killed together with the shell");
    }

    @Test
    void lastLineNeedsNoLineFeedUnlessABufferWasLost() throws InterruptedException {
        assertThat(shell("cat; printf c")).containsExactly("a", "b", "c");
        assertThatThrownBy(() -> shell("cat > /dev/null; head -c 8192 < <(seq 10000 20000)"))
                .hasMessageContaining("its last buffer was probably lost");
    }

    @Test
    void lineHasALimit() {
        assertThatThrownBy(() -> shell("cat /dev/zero")).hasMessageContaining("a line of more than 64 MiB");
    }

    @Test
    void missingProgramIsPermanentAndNamesTheMachine() {
        for (Command command : List.of(Command.of("no-such-program"), Command.shell("cat | no-such-program"))) {
            assertThatThrownBy(() -> run(command, numbers(1)))
                    .hasMessageContaining("not found on this machine")
                    .matches(thrown -> ((CommandException) thrown).isPermanent());
        }
    }

    @Test
    void environmentHasOnlyTheUsualAndTheNamedVariables() throws InterruptedException {
        List<String> environment = run(Command.of("env").env("K", "3").partialInput(), numbers(1));
        assertThat(environment).contains("K=3", "PYTHONHASHSEED=0", "LC_ALL=C.UTF-8");
        assertThat(System.getenv()).containsKey("JANGADA_JAVA_OPTS");
        assertThat(environment).noneMatch(line -> line.startsWith("JANGADA_JAVA_OPTS="));
        assertThat(run(Command.of("env").env("JANGADA_JAVA_OPTS").partialInput(), numbers(1)))
                .anyMatch(line -> line.startsWith("JANGADA_JAVA_OPTS="));
        assertThatThrownBy(() -> run(Command.of("env").env("NOT_SET"), numbers(1)))
                .hasMessageContaining("NOT_SET is not set on");
    }

    @Test
    void commandHasTheTimeZoneOfTheJob() throws InterruptedException {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("GMT+05:30"));
        try {
            assertThat(shell("cat > /dev/null; date +%z")).containsExactly("+0530");
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void eachRunHasItsOwnDirectoryWhichIsDeleted() throws InterruptedException {
        List<String> printed = shell("cat > copy; pwd; ls");
        assertThat(printed).hasSize(2).endsWith("copy");
        assertThat(Path.of(printed.get(0))).doesNotExist();
    }

    private CommandScope ship(String name, String content) throws IOException {
        Path file = Files.writeString(directory.resolve("script"), content);
        return ShippedFiles.localScope(ShippedFiles.with(Map.of(), name, file)).enter();
    }

    @Test
    void shippedScriptIsExecutableAndFirstInThePath() throws Exception {
        try (CommandScope unused = ship("sort", "#!/bin/sh\ntr a-z A-Z\n")) {
            assertThat(run(Command.of("sort"), List.of("b", "a"))).containsExactly("B", "A");
        }
    }

    @ParameterizedTest
    @CsvSource({"'#!/bin/sh\r\ncat\r\n', Windows line endings", "'#!/no/python\n', needs the interpreter /no/python"})
    void scriptThatCannotStartIsExplained(String script, String message) throws Exception {
        try (CommandScope unused = ship("bin/run", script)) {
            assertThatThrownBy(() -> run(Command.of("bin/run"), numbers(1))).hasMessageContaining(message);
        }
    }

    @Test
    @LongForm
    void scriptsCanBeUnpackedWhileOtherThreadsStartCommands() throws Exception {
        Map<String, Path> files = Map.of("run", Files.writeString(directory.resolve("run"), "#!/bin/sh\ncat\n"));
        Callable<List<String>> once = () -> {
            try (CommandScope unused = ShippedFiles.localScope(files).enter()) {
                return run(Command.of("run"), List.of("a"));
            }
        };
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            for (Future<List<String>> result : threads.invokeAll(Collections.nCopies(600, once))) {
                assertThat(result.get()).containsExactly("a");
            }
        } finally {
            threads.shutdown();
        }
    }
}
