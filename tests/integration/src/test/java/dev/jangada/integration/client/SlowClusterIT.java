package dev.jangada.integration.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs commands with default settings while the client, the masters or the whole machine are slow. The system
 * properties {@code busy.jobs} and {@code busy.loops} set the number of jobs, and of busy loops for each core.
 * By default each kind of job runs twice. The 200 jobs of the acceptance test take an hour on 2 cores.
 */
@LongForm
class SlowClusterIT {
    private static final List<String> COMMANDS = List.of(
            "jangada run noop --arg tasks=4",
            "jangada run wordcount in --output out-$N --token words-$N",
            "jangada run sort in --upload --output out-$N; jangada output verify out-$N",
            "jangada run grep in --arg pattern=be --collect collected-$N",
            "jangada stream in --mapper cat --reducer 'wc -l' --output out-$N",
            "jangada data put pairs links --key-column 1; jangada data get pairs a",
            "jangada run pagerank links --arg iterations=2 --output out-$N",
            "job=$(jangada run distinct in --output out-$N --detach); jangada jobs watch $job; jangada jobs logs $job");

    @TempDir
    private static Path directory;

    private static String masters = "";

    private final UserShell shell = new UserShell(directory);

    @BeforeAll
    static void start() {
        masters = TestTerminal.startCluster(directory.resolve("cluster"), 3, 2, 2, "certificates");
    }

    @AfterAll
    static void stop() {
        cluster().stop();
    }

    private static LocalCluster cluster() {
        return LocalCluster.open(directory.resolve("cluster"), line -> {});
    }

    private static String onCluster(String script) {
        return "export JANGADA_MASTERS=" + masters + "\n" + script;
    }

    private static void signalMasters(String signal) {
        for (String master : List.of("m1", "m2", "m3")) {
            ExternalCommand.succeed(
                    "bash",
                    "-c",
                    "kill -" + signal + " " + cluster().pid(master).orElseThrow());
        }
    }

    @Test
    void commandOutlastsAPauseOfAllMasters() throws IOException, InterruptedException {
        signalMasters("STOP");
        Process run;
        try {
            run = shell.start(onCluster("exec jangada run noop --arg tasks=1"));
            await().atMost(Timeouts.LONG)
                    .until(() -> !run.isAlive() || shell.read("log").split("Still trying", -1).length > 2);
        } finally {
            signalMasters("CONT");
        }
        assertThat(run.waitFor()).as(shell.read("log")).isZero();
    }

    @Test
    void commandThatGivesUpNamesTheTokenOfItsJob() {
        signalMasters("STOP");
        ExternalCommand lost;
        try {
            lost = ExternalCommand.run(shell.command(onCluster("jangada run noop --arg tasks=1 --client-timeout 2s")));
        } finally {
            signalMasters("CONT");
        }
        assertThat(lost.code()).as(lost.out()).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
        String token = lost.out().replaceFirst("(?s).*--token (\\S+).*", "$1");
        shell.succeed(onCluster("jangada run noop --arg tasks=1 --token " + token));
    }

    /** The client runs for 0.3 s at a time, so that the pauses hit every phase of the command. */
    @Test
    void commandOutlastsItsOwnPauses() {
        shell.succeed(onCluster("""
                head -c 20000000 /dev/zero | tr '\\0' '\\n' > large
                jangada run grep large --upload --arg pattern=x --output paused & client=$!
                for pause in 3 3 3 3 7 3 3 3 30 3 3 7; do
                  sleep 0.3; kill -STOP $client || break; sleep $pause; kill -CONT $client
                done
                wait $client
                """));
    }

    /** The program runs for a twentieth of the time, while its threads load classes and make their first handshakes. */
    @Test
    void starvedProgramSubmitsFromSeveralThreads() throws IOException {
        shell.write("Submit.java", """
                import dev.jangada.client.*;
                public class Submit {
                    public static void main(String[] args) throws Exception {
                        java.nio.file.Files.createFile(java.nio.file.Path.of("started"));
                        try (Jangada jangada = Jangada.connect()) {
                            java.util.stream.IntStream.range(0, 4)
                                    .mapToObj(n -> java.util.concurrent.CompletableFuture.runAsync(
                                            () -> jangada.run(Job.builtIn("noop")), task -> new Thread(task).start()))
                                    .toList()
                                    .forEach(java.util.concurrent.CompletableFuture::join);
                        }
                    }
                }
                """);
        shell.succeed(onCluster("""
                java -cp "$EXAMPLES/../cli/target/dist/lib/jangada-cli.jar" Submit.java & client=$!
                until [ -e started ] || ! kill -0 $client; do sleep 0.1; done
                while kill -STOP $client 2> /dev/null; do sleep 0.95; kill -CONT $client || true; sleep 0.05; done
                wait $client
                """));
    }

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void noCommandFailsBesideBusyLoops() throws IOException {
        shell.write("in", "to be or not to be\n".repeat(1_000));
        shell.write("links", "a\tb\nb\tc\nc\ta\n");
        List<Process> loops = new ArrayList<>();
        try {
            int cores = Runtime.getRuntime().availableProcessors();
            while (loops.size() < cores * Integer.getInteger("busy.loops", 4)) {
                loops.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
            }
            for (int job = 0; job < Integer.getInteger("busy.jobs", 2 * COMMANDS.size()); job++) {
                shell.succeed(onCluster("N=" + job + "; " + COMMANDS.get(job % COMMANDS.size())));
                System.out.println("SlowClusterIT: job " + (job + 1) + " has succeeded");
            }
        } finally {
            loops.forEach(loop -> loop.destroyForcibly().onExit().join());
        }
    }
}
