package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.cli.TestTerminal;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests workers that have a quarter of the default heap. */
@LongForm
@Tag("processes")
class SmallHeapIT {
    private static final int KEYS = 2_200_000;
    private static final long RECORDS = 8_000_000;

    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(1, 2)
            .slots(1)
            .launchedWith(options -> options.withVariable("JANGADA_MEMORY_PER_SLOT", "96MiB"));

    /** Broadcasts as many keys as the limit allows, in tasks that also fill their sort buffers. */
    public static final class LargestBroadcast implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            DataSet<Integer> keys = job.generate(2).flatMap(Type.of(Integer.class), (task, out) -> {
                for (int key = task.intValue(); key < KEYS; key += 2) {
                    out.emit(key);
                }
            });
            DataSet<Long> numbers = job.generate(2).flatMap(Type.LONG, (task, out) -> {
                for (long number = task; number < RECORDS; number += 2) {
                    out.emit(number);
                }
            });
            numbers.semiJoin(keys, number -> (int) (number % KEYS), key -> key)
                    .keyBy(number -> "key" + number)
                    .first()
                    .values()
                    .keyBy(number -> "records")
                    .count()
                    .writeText();
        }
    }

    @Test
    void largestBroadcastTableFitsBesideTheSortBuffer() throws IOException {
        Path output = CLUSTER.data().resolve("out");
        JobHandle job = CLUSTER.client().submit(Job.of(LargestBroadcast.class).output(output));

        assertThat(job.await().attempts().failed()).isZero();
        TestTerminal terminal = new TestTerminal();
        terminal.run("jobs", "explain", job.id(), "--details", "--masters", CLUSTER.masterAddresses());
        assertThat(terminal.out()).contains("broadcast join");
        assertThat(Outputs.counts(output)).isEqualTo(Map.of("records", RECORDS));
    }
}
