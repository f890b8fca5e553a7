package dev.jangada.integration.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.api.type.JsonValue;
import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.integration.support.CommandProcess;
import dev.jangada.integration.support.SharedCluster;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Speaks the protocol of {@code jangada session} with a real process. */
@ExtendWith(SharedCluster.class)
class SessionCommandIT {
    @TempDir
    private Path directory;

    private final List<Process> processes = new ArrayList<>();
    private Path temporary;
    private Path outputs;
    private String input;

    @BeforeEach
    void createFiles() throws IOException {
        temporary = Files.createDirectory(directory.resolve("tmp"));
        outputs = Files.createDirectory(directory.resolve("outputs"));
        input = Files.writeString(directory.resolve("in.txt"), "b é b\n").toString();
    }

    @AfterEach
    void stopProcesses() throws InterruptedException {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void embeddedSessionRunsSeveralCommandsAndLeavesNothing() throws Exception {
        Session session = new Session(command("--warehouse", "relative"));
        assertThat(session.ready()).isEqualTo("{\"ready\":true,\"embedded\":true}");

        int slow = session.send(slowJob("--output=" + outputs.resolve("slow")));
        String job = session.first(slow, "job").text();
        Map<String, JsonValue> progress = session.first(slow, "progress").members();
        assertThat(progress).containsEntry("step", JsonValue.ofString("1 of 1: pause"));
        assertThat(progress).containsEntry("done", JsonValue.parse("0")).containsKey("total");
        assertThat(session.succeed("jobs", "pause", job, "--json")).contains("\"PAUSED\"");
        collectsWords(session);
        session.succeed("jobs", "cancel", job);
        assertThat(session.exit(slow)).isEqualTo(ExitCode.CANCELLED);
        assertThat(session.messages(slow)).contains(job + " was cancelled").doesNotContain("%");

        assertThat(session.succeed("plan", "wordcount", input)).contains("wordcount");
        session.succeed("data", "put", "words", input);
        assertThat(directory.resolve("relative")).isNotEmptyDirectory();
        int refused = session.send("jobs", "list", "--masters=elsewhere:1");
        assertThat(session.exit(refused)).isEqualTo(ExitCode.USAGE);
        assertThat(session.messages(refused)).contains("apply to the whole session");
        servesConsole(session);

        holdsAndResumes(session);
        assertThat(session.exit(session.send(gatedJob("held", "missing")))).isEqualTo(ExitCode.FAILED);
        session.first(session.send(gatedJob("", "")), "progress");
        session.first(session.send(slowJob("--output=" + outputs.resolve("running"))), "job");
        session.end();
        assertThat(names(outputs)).containsExactly("resumed");
        assertThat(names(temporary)).noneMatch(name -> name.startsWith("jangada"));
    }

    private void collectsWords(Session session) throws IOException {
        Path file = directory.resolve("collected");
        String status = session.succeed("run", "wordcount", input, "--json", "--collect", file.toString());
        assertThat(JsonValue.parse(status).members()).containsEntry("state", JsonValue.ofString("SUCCEEDED"));
        assertThat(Files.readAllLines(file)).containsExactlyInAnyOrder("b\t2", "é\t1");
    }

    private void servesConsole(Session session) throws IOException {
        String url = session.succeed("console");
        assertThat(session.succeed("console")).isEqualTo(url).matches("http://127.0.0.1:\\d+/#login=[\\w.-]+");
        try (var page = URI.create(url).toURL().openStream()) {
            assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8)).contains("<html");
        }
    }

    private void holdsAndResumes(Session session) throws IOException {
        int failing = session.send(gatedJob("resumed", "gate"));
        assertThat(session.exit(failing)).isEqualTo(ExitCode.FAILED);
        assertThat(session.first(failing, "output").text()).contains("\"HELD\"");
        assertThat(session.messages(failing)).contains("failed", "| no gate").doesNotContain("--masters");
        assertThat(session.err()).contains("no gate");
        String job = session.first(failing, "job").text();
        assertThat(session.succeed("jobs", "logs", job)).contains("no gate");
        Files.createFile(directory.resolve("gate"));
        assertThat(session.succeed("jobs", "resume", job, "--json")).contains("\"SUCCEEDED\"");
    }

    @Test
    void stateDirectoryKeepsJobsForTheNextSession() throws Exception {
        List<String> command = command("--state-dir", directory.resolve("state").toString());
        Session first = new Session(command);
        int failing = first.send(gatedJob("out", "gate"));
        assertThat(first.exit(failing)).isEqualTo(ExitCode.FAILED);
        int slow = first.send(slowJob("--output=" + outputs.resolve("slow")));
        first.first(slow, "progress");
        first.end();

        Files.createFile(directory.resolve("gate"));
        Session second = new Session(command);
        second.succeed("jobs", "resume", first.first(failing, "job").text());
        assertThat(second.succeed("jobs", "status", first.first(slow, "job").text(), "--json"))
                .contains("\"PAUSED\"");
        second.end();
    }

    @Test
    void jobOnAClusterOutlivesTheSession() throws Exception {
        String masters = "--masters=" + SharedCluster.masters();
        Session session = new Session(command(masters, "--warehouse=" + outputs));
        assertThat(session.ready()).isEqualTo("{\"ready\":true,\"embedded\":false}");
        collectsWords(session);
        servesConsole(session);
        String job = session.first(session.send(slowJob("--output=" + outputs.resolve("slow"))), "job")
                .text();
        session.end();

        TestTerminal terminal = new TestTerminal();
        assertThat(terminal.run("jobs", "watch", job, "--max-wait=100ms", masters))
                .isEqualTo(ExitCode.TIMED_OUT);
        assertThat(terminal.run("jobs", "cancel", job, masters)).isZero();
        assertThat(terminal.run("jobs", "watch", job, masters)).isEqualTo(ExitCode.CANCELLED);
    }

    @Test
    void sessionWithoutAClusterDoesNotStart() throws Exception {
        Session session = new Session(command("--masters=127.0.0.1:1", "--client-timeout=200ms"));
        assertThat(session.awaitExit()).isEqualTo(ExitCode.NO_LEADER);
        assertThat(session.lines()).isEmpty();
        assertThat(session.err()).contains("127.0.0.1:1");
    }

    /** The session reads a named pipe that it holds open itself, so its input never ends. */
    @Test
    void sessionEndsWithItsParent() throws Exception {
        List<String> line = new ArrayList<>(List.of("sh", "-c", "mkfifo pipe; \"$@\" <>pipe & wait", "sh"));
        line.addAll(command("--masters=" + SharedCluster.masters()));
        Session session = new Session(line);
        session.ready();
        ProcessHandle child = session.process.children().findFirst().orElseThrow();
        try {
            session.process.destroyForcibly();
            await().atMost(Timeouts.MEDIUM).until(() -> child.info().command().isEmpty());
        } finally {
            child.destroyForcibly();
        }
    }

    private static String[] slowJob(String output) {
        return new String[] {"run", "pause", "--arg=tasks=3", "--arg=millis=600000", "--json", output};
    }

    /** Returns a job that fails until a file exists. Without an output, it hangs instead and collects its result. */
    private String[] gatedJob(String output, String gate) {
        return new String[] {
            "stream",
            input,
            "--json",
            output.isEmpty()
                    ? "--mapper=sleep 600"
                    : "--mapper=test -e " + directory.resolve(gate) + " || { echo no gate >&2; exit 3; }; cat",
            output.isEmpty() ? "--collect=" + directory.resolve("never") : "--output=" + outputs.resolve(output)
        };
    }

    private static List<String> names(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private List<String> command(String... options) {
        List<String> line = new ArrayList<>(CommandProcess.line(
                Stream.concat(Stream.of("session"), Stream.of(options)).toList()));
        if (line.get(0).endsWith("java")) { // The launcher script reads TMPDIR instead.
            line.add(1, "-Djava.io.tmpdir=" + temporary);
        }
        line.addAll(0, List.of("env", "TMPDIR=" + temporary));
        return line;
    }

    /** A process whose replies go to a file. */
    private final class Session {
        private final Path out = directory.resolve("out-" + processes.size());
        private final Path err = directory.resolve("err-" + processes.size());
        private final Process process;
        private int requests;

        Session(List<String> command) throws IOException {
            process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            processes.add(process);
        }

        String err() throws IOException {
            return Files.readString(err);
        }

        List<String> lines() {
            try {
                String text = new String(Files.readAllBytes(out), StandardCharsets.UTF_8);
                return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        String ready() {
            return await().atMost(Timeouts.MEDIUM)
                    .until(this::lines, lines -> !lines.isEmpty())
                    .get(0);
        }

        int send(String... words) throws IOException {
            requests++;
            String line = ProtoJson.print(Map.of("id", requests, "args", List.of(words)), false) + "\n";
            process.getOutputStream().write(line.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            return requests;
        }

        private List<JsonValue> all(int id, String member) {
            return lines().stream()
                    .map(line -> JsonValue.parse(line).members())
                    .filter(reply -> String.valueOf(reply.get("id")).equals(Integer.toString(id)))
                    .flatMap(reply -> Stream.ofNullable(reply.get(member)))
                    .toList();
        }

        JsonValue first(int id, String member) {
            await().atMost(Timeouts.LONG)
                    .until(() -> !all(id, member).isEmpty() || !all(id, "exit").isEmpty() || !process.isAlive());
            assertThat(all(id, member)).as("%s in %s", member, lines()).isNotEmpty();
            return all(id, member).get(0);
        }

        int exit(int id) {
            return Integer.parseInt(first(id, "exit").text());
        }

        String messages(int id) {
            return String.join(
                    "\n", all(id, "message").stream().map(JsonValue::text).toList());
        }

        String succeed(String... words) throws IOException {
            int id = send(words);
            assertThat(exit(id)).as(messages(id)).isZero();
            return first(id, "output").text();
        }

        int awaitExit() throws InterruptedException {
            assertThat(process.waitFor(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            return process.exitValue();
        }

        void end() throws IOException, InterruptedException {
            process.getOutputStream().close();
            assertThat(awaitExit()).as(err()).isZero();
            assertThat(err()).doesNotContain("\tat ", "internal error", "ends with this process", "may run again");
        }
    }
}
