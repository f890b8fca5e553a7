package dev.jangada.integration.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TPC-H queries give the same bytes when the leader and a worker are killed in the middle of them. */
@LongForm
@Tag("processes")
class TpchFaultIT {

    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(3, 2).secured();

    @ParameterizedTest
    @ValueSource(ints = {3, 9, 21})
    void killsDoNotChangeTheAnswer(int query) throws IOException {
        Path data = CLUSTER.data().resolve("tpch");
        if (!Files.exists(data)) {
            CLUSTER.client().run(Job.builtIn("tpch-data").arg("scale", "0.1").output(data));
        }
        Job job = Job.builtIn("tpch")
                .arg("query", String.valueOf(query))
                .input(data)
                .reducers(4);
        Path calm = CLUSTER.data().resolve("calm-" + query);
        Path disturbed = CLUSTER.data().resolve("disturbed-" + query);
        CLUSTER.client().run(job.output(calm));

        JobHandle running = CLUSTER.client().submit(job.output(disturbed));
        CLUSTER.awaitThat(
                "the query is in its second step",
                () -> running.status().steps().map(JobStatus.Steps::number).orElse(0) >= 2);
        String worker = CLUSTER.client().workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::outputs))
                .orElseThrow()
                .id();
        CLUSTER.kill(worker);
        CLUSTER.kill(CLUSTER.leader());
        JobStatus end = running.await();

        assertThat(end.failovers()).isPositive();
        assertThat(end.outputRecords()).isPositive();
        assertThat(Outputs.parts(disturbed)).isEqualTo(Outputs.parts(calm));
    }
}
