package dev.jangada.client.internal.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.common.TableWrite;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WriteMode;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccumulationTest {
    private static final String TABLE = "iceberg://local/db/t";

    private static boolean accumulates(String input, OutputTarget output) {
        return accumulates(InputPath.newBuilder().setPath(input), output, output);
    }

    private static boolean accumulates(InputPath.Builder input, OutputTarget output, OutputTarget earlier) {
        return Accumulation.of(JobRequest.newBuilder().addInputs(input).setOutput(output), earlier)
                .isPresent();
    }

    private static OutputTarget partitions(String path, String... named) {
        return JobRequests.partitions(path, List.of(new TableWrite("", List.of(named))));
    }

    @Test
    void appendAddsToAnEarlierJobInTheSamePlaceOnly() {
        InputPath.Builder in = InputPath.newBuilder().setPath("/in");
        OutputTarget append = JobRequests.files(TABLE + "?append", false);

        assertThat(accumulates("/in", JobRequests.dataSet("/w", "a", WriteMode.APPEND)))
                .isTrue();
        assertThat(accumulates("/in", JobRequests.files("postgresql://u@h/db/t?secret=s&append", false)))
                .isTrue();
        assertThat(accumulates(in, append, JobRequests.files(TABLE, true))).isTrue();
        assertThat(accumulates(in, append, JobRequests.files(TABLE + "2?append", false)))
                .isFalse();
        assertThat(accumulates(in, JobRequests.files(TABLE, true), append)).isFalse();
    }

    @Test
    void jobThatReadsWhatItReplacesAddsToIt() {
        OutputTarget day = partitions("/lake/events", "day=2");
        OutputTarget dataSet = JobRequests.dataSet("/w", "a", WriteMode.REPLACE);
        InputPath.Builder sameDataSet = InputPath.newBuilder()
                .setDataSet(DataSetRef.newBuilder().setWarehouse("/w").setName("a"));

        assertThat(List.of("/lake/events", "/lake/events/day=2/", "/lake/events/day=*/*.parquet", "/lake/e*"))
                .allMatch(input -> accumulates(input, day));
        assertThat(accumulates("/lake/events/day=1", partitions("/lake/events")))
                .isTrue();
        assertThat(accumulates("s3a://b/out", JobRequests.files("s3://b/out", true)))
                .isTrue();
        assertThat(accumulates(TABLE + "@main", partitions(TABLE, "day=2"))).isTrue();
        assertThat(accumulates(sameDataSet, dataSet, dataSet)).isTrue();
    }

    @Test
    void queryReadsTheTablesThatItNames() {
        OutputTarget totals = JobRequests.files("postgresql://u@h/db/shop.totals?replace.day=2", false);

        assertThat(accumulates("postgresql://u@h/db?query=SELECT * FROM shop.Totals", totals))
                .isTrue();
        assertThat(accumulates("postgresql://u@h/db?query=SELECT subtotals FROM orders", totals))
                .isFalse();
    }

    @Test
    void jobThatReadsOtherRowsTakesThePlaceOfItsEarlierRun() {
        assertThat(List.of("/lake/events/day=1", "/lake/events/day=21", "/lake/events2", "/lake/in*.csv"))
                .noneMatch(input -> accumulates(input, partitions("/lake/events", "day=2")));
        assertThat(accumulates("postgresql://u@h/db/a", JobRequests.files("postgresql://u@h/db/b?upsert=id", false)))
                .isFalse();
        assertThat(accumulates("/in", OutputTarget.getDefaultInstance())).isFalse();
    }
}
