package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.cli.TestTerminal;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.jobs.Gate;
import dev.jangada.integration.jobs.GatedJoin;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every join strategy gives the same records, also when the worker that holds the measured side is killed. */
@LongForm
@Tag("processes")
class JoinFaultIT {
    private static final Map<String, Long> EXPECTED = LongStream.range(0, 200_000)
            .filter(sale -> sale % 30_000 < 10_000)
            .boxed()
            .collect(Collectors.toMap(sale -> String.valueOf(sale % 30_000 % 7), sale -> sale, Long::sum));

    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(1, 2).secured();

    private static Job join(String strategy, Gate gate, Path output) {
        return Job.of(GatedJoin.class)
                .arg("strategy", strategy)
                .arg("gate", gate.file().toString())
                .checkpointEvery(Duration.ZERO) // The job must roll back, however long its steps take.
                .output(output);
    }

    @ParameterizedTest
    @CsvSource({
        "broadcast, : broadcast join;",
        "filtered, : shuffle join with a Bloom filter;",
        "shuffle, : shuffle join;",
        "merge, The job restarted"
    })
    void workerIsLostBetweenTheSteps(String strategy, String finding) throws IOException {
        Gate gate = new Gate(CLUSTER.data().resolve(strategy + ".gate"));
        Path calm = CLUSTER.data().resolve(strategy + "-calm");
        CLUSTER.client().run(join(strategy, gate, calm));
        assertThat(Outputs.counts(calm)).isEqualTo(EXPECTED);

        Path disturbed = CLUSTER.data().resolve(strategy + "-disturbed");
        JobHandle running = CLUSTER.client().submit(join(strategy, gate.close(), disturbed));
        CLUSTER.awaitThat("the job reads the sales", gate::isReached);
        CLUSTER.kill(CLUSTER.client().workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::outputs))
                .orElseThrow()
                .id());
        gate.open();
        JobStatus end = running.await();

        assertThat(end.steps().orElseThrow().restarts()).isPositive();
        TestTerminal terminal = new TestTerminal();
        terminal.run("jobs", "explain", running.id(), "--details", "--masters", CLUSTER.masterAddresses());
        assertThat(terminal.out()).contains(finding);
        assertThat(Outputs.parts(disturbed)).isEqualTo(Outputs.parts(calm));
    }
}
