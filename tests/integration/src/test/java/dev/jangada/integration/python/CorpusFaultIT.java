package dev.jangada.integration.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the corpus pipeline of the examples on preemptible workers, breaks the cluster and the script, and resumes the
 * job.
 */
@LongForm
@Tag("processes")
class CorpusFaultIT {
    /** Set it to 1000 for a realistic run, which takes about 20 minutes on 2 cores. */
    private static final int MEGABYTES = Integer.getInteger("corpus.megabytes", 40);

    @TempDir
    private Path directory;

    private UserShell shell() {
        return new UserShell(directory, Tool.PYSPARK);
    }

    @AfterEach
    void stop() {
        shell().succeed("[ ! -d cluster ] || jangada cluster stop --dir cluster");
    }

    /** The file has one byte for each call of the expensive function. */
    private long signatures() {
        return directory.resolve("calls").toFile().length();
    }

    @Test
    void resumedJobRepeatsNoStoredTaskAndHasTheRowsOfSpark() throws Exception {
        Tool.PYSPARK.require();
        String masters = shell().succeed("""
                cp $EXAMPLES/python/corpus*.py .
                python3 corpus_sample.py documents %d
                sed -i "s|^    signature = |    open('$PWD/calls', 'a').write('x')\\n&|" corpus_rules.py
                sed -i.fixed 's/len(document\\["text"\\])/len(document["txt"])/' corpus.py
                JANGADA_PREEMPTIBLE=true jangada cluster start --dir cluster --slots 1 2>/dev/null
                """.formatted(MEGABYTES)).strip();
        String run = ("python3 corpus.py documents --output clean --hold-after 0s --attempts 2 --split-size %dMiB"
                        + " --masters %s")
                .formatted(Math.min(32, MEGABYTES / 10), masters);
        long documents =
                Long.parseLong(shell().succeed("cat documents/* | wc -l").strip());

        Process first = shell().start(run);
        try (Jangada client = Jangada.connect(masters)) {
            for (int kill = 1; kill <= 2; kill++) {
                long due = documents * kill / 3;
                await().atMost(Timeouts.LONG).until(() -> signatures() >= due || !first.isAlive());
                String leader = client.masters().leader().orElseThrow().id();
                LocalCluster cluster = LocalCluster.open(directory.resolve("cluster"), line -> {});
                cluster.kill(leader);
                cluster.kill("w" + kill);
                shell().succeed("jangada cluster restart " + leader + " w" + kill + " --dir cluster");
            }
        }
        assertThat(first.waitFor()).as(shell().read("log")).isEqualTo(1);
        assertThat(shell().read("log")).contains("KeyError: 'txt'", "--resume job-1");
        long beforeResume = signatures();
        System.out.println(beforeResume + " signatures for " + documents + " documents, of which a tenth need none");
        assertThat(beforeResume).as("only running tasks were lost").isLessThan(documents * 14 / 10);

        String resumed = shell().succeed("mv corpus.py.fixed corpus.py; " + run + " --resume job-1");

        System.out.println(shell().read("log") + resumed);
        assertThat(resumed).contains("keeps the results of steps 1 to", "failover");
        assertThat(signatures()).isEqualTo(beforeResume);
        shell().succeed("""
                python3 $EXAMPLES/../tests/benchmarks/python_jobs --run corpus_in_spark documents expected
                python3 -c 'import pyarrow.parquet as pq
                ours, theirs = (pq.read_table(name).sort_by("id") for name in ("clean", "expected"))
                assert len(ours) and ours.equals(theirs.cast(ours.schema))'
                """);
    }
}
