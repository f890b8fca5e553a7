package dev.jangada.integration.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.support.Parts;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs scripts on a cluster with certificates, and breaks that cluster. */
@LongForm
@Tag("processes")
class ScriptFaultIT {
    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(3, 2).secured();

    private final UserShell shell =
            new UserShell(CLUSTER.data().resolve(UUID.randomUUID().toString()));
    private final String masters = " --masters " + CLUSTER.masterAddresses();

    @BeforeEach
    void writeInputs() throws IOException {
        Tool.PYTHON_NEWEST.require();
        Random random = new Random(1);
        shell.write("text", lines(60_000, i -> "w" + random.nextInt(3_000) + " é" + random.nextInt(50) + " the"));
        shell.write("users", lines(2_000, i -> "u" + i + "\tc" + i % 17));
        shell.write("visits", lines(40_000, i -> "u" + random.nextInt(2_500) + "\t/" + random.nextInt(40) + "\t" + i));
        shell.write("links", lines(30_000, i -> "p" + random.nextInt(3_000) + "\tp" + random.nextInt(3_100)));
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(i -> line.apply(i) + "\n").collect(Collectors.joining());
    }

    /** Java and Python print the same floating-point number in different ways. */
    private Map<String, Double> numbers(String output) {
        return shell.lines(output).stream()
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.lastIndexOf('\t')),
                        line -> Double.valueOf(line.substring(line.lastIndexOf('\t') + 1))));
    }

    private static WorkerStatus busiestWorker() {
        return CLUSTER.client().workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::outputs))
                .orElseThrow();
    }

    /** The interpreter is a wrapper that holds back the third and later processes until the faults are done. */
    @ParameterizedTest
    @CsvSource({
        "wordcount, python3 $EXAMPLES/python/wordcount.py --python $PWD/gated, text",
        "visits-by-country, python3 $EXAMPLES/python/visits_by_country.py --python $PWD/gated, visits=visits"
                + " users=users",
        "pagerank, python3 $EXAMPLES/python/pagerank.py --python $PWD/gated, links --arg iterations=3",
        "wordcount, jangada stream --mapper \"$PWD/gated map.py\" --reducer reduce.py --file $EXAMPLES/streaming/map.py"
                + " --file $EXAMPLES/streaming/reduce.py, text"
    })
    void resultEqualsThatOfJavaAlsoWithTheLeaderAndAWorkerKilled(String java, String script, String inputs)
            throws Exception {
        String python =
                shell.succeed("python3 -c 'import sys; print(sys.executable)'").strip();
        shell.write("gated", """
                #!/bin/sh
                place='%s'
                echo >> "$place/started"
                if [ "$(wc -l < "$place/started")" -gt 2 ]; then
                  while [ -e "$place/gate" ]; do touch "$place/reached"; sleep 0.1; done
                fi
                exec %s "$@"
                """.formatted(shell.directory(), python));
        String options = " " + inputs + masters + " --split-size 128KiB --reduce-tasks 2 --output ";
        shell.succeed("chmod +x gated; jangada run " + java + options + "java");
        shell.succeed(script + options + "calm; rm started; touch gate");
        assertThat(numbers("calm")).isNotEmpty().isEqualTo(numbers("java"));

        Process disturbed = shell.start(script + options + "disturbed");
        CLUSTER.awaitThat(
                "a worker holds an output",
                () -> Files.exists(shell.directory().resolve("reached"))
                        && busiestWorker().outputs() > 0);
        String worker = busiestWorker().id();
        CLUSTER.kill(CLUSTER.leader());
        CLUSTER.kill(worker);
        Files.delete(shell.directory().resolve("gate"));

        assertThat(disturbed.waitFor()).as(shell.read("log")).isZero();
        assertThat(shell.read("log")).contains("failover");
        assertThat(Parts.of(shell.directory().resolve("disturbed")))
                .isEqualTo(Parts.of(shell.directory().resolve("calm")));
    }

    @Test
    void missingInterpreterFailsOnceAndNamesTheWorker() {
        assertThat(shell.fail("python3 $EXAMPLES/python/wordcount.py users --output out --python python2.1" + masters))
                .containsPattern("the program 'python2.1' was not found on worker w[12]");
        assertThat(CLUSTER.client().jobs(0))
                .filteredOn(job -> job.reason().contains("python2.1"))
                .singleElement()
                .matches(job -> job.attempts().failed() == 1);
    }

    @Test
    void tracebackReachesTheSubmitter() throws IOException {
        shell.write("map.py", "raise KeyError('no such thing')\n");
        assertThat(shell.fail("jangada stream users --output out --mapper 'python3 map.py' --file map.py" + masters))
                .contains("`python3 map.py` exited with code 1", "| Traceback", "| KeyError: 'no such thing'");
    }

    @Test
    void nodeRunsOnTheCluster() {
        Tool.NODE.require();
        assertThat(shell.succeed("export JANGADA_MASTERS=" + CLUSTER.masterAddresses()
                        + "; jangada data put ncdc $EXAMPLES/data/ncdc.txt --key-column 1; node"
                        + " $EXAMPLES/course/hottest-years.js"))
                .contains("[ { '1949': 111 }, { '1950': 22 } ]");
    }

    @Test
    void statusLinesKeepASilentCommandAlive() {
        shell.succeed("jangada stream users --output out --attempts 1 --attempt-timeout 5s --reduce-tasks 0 --mapper"
                + " 'for i in $(seq 24); do echo reporter:status:$i >&2; sleep 0.5; done; cat'" + masters);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cancel", "timeout", "killed worker"})
    void noProcessSurvives(String end) throws Exception {
        String seconds = "600." + ThreadLocalRandom.current().nextInt(1_000_000_000);
        String job = shell.succeed(
                        "jangada stream users --output out --detach --attempts 1 --no-speculation --hold-for 0s"
                                + (end.equals("timeout") ? " --attempt-timeout 10s" : "") + masters
                                + " --mapper '(setsid sleep " + seconds
                                + " &); while echo noise >&2; do sleep 1; done & sleep "
                                + seconds + "'")
                .strip();
        CLUSTER.awaitThat(
                "the command runs", () -> UserShell.processesWith(seconds).size() == 2);
        if (end.equals("killed worker")) {
            CLUSTER.workers()
                    .forEach(worker -> ProcessHandle.of(
                                    CLUSTER.cluster().pid(worker).orElseThrow())
                            .orElseThrow()
                            .destroyForcibly());
        } else if (end.equals("cancel")) {
            shell.succeed("jangada jobs cancel " + job + masters);
        }
        CLUSTER.awaitThat(
                "its processes are gone", () -> UserShell.processesWith(seconds).isEmpty());
        if (end.equals("killed worker")) {
            CLUSTER.workers().forEach(CLUSTER::kill);
            shell.succeed("jangada jobs cancel " + job + masters);
        }
    }
}
