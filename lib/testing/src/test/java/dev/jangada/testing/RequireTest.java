package dev.jangada.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.type.Type;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequireTest {
    private static JobDefinition atLeast(long rows, boolean isFirst) {
        return job -> {
            DataSet<String> lines = job.readText().map(String::strip);
            if (!isFirst) {
                lines.countByValue().writeText();
            }
            lines.count().require("enough lines", count -> count >= rows);
            if (isFirst) {
                lines.writeText();
            }
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void checkOfACountRunsBesideTheOutputAndForAnEmptyInput(boolean isFirst) {
        assertThat(LocalRun.of(atLeast(2, isFirst)).input("a\nb\n").run().output())
                .hasSize(2);
        assertThatThrownBy(() -> LocalRun.of(atLeast(2, isFirst)).input("").run())
                .hasStackTraceContaining("the check 'enough lines' has failed for the value 0");
    }

    @Test
    void mapPartitionsAndMapBatchesSeeEachRecordOnce() {
        String input = ("x".repeat(999) + "\n").repeat(15_000); // A task has more than fits in the operator's memory.
        JobDefinition lengths = job -> job.read(Text.utf8())
                .mapPartitions(Type.LONG, (lines, out) -> lines.forEach(line -> out.emit((long) line.length())))
                .mapBatches(job.arg("size", 7), batch -> batch.size() > 7 ? List.<Long>of() : batch)
                .mapPartitions(all -> all.stream().map(length -> length + 1).toList())
                .countByValue()
                .writeText();

        assertThat(LocalRun.of(lengths).input(input).run().output()).containsExactly("1000\t15000");
    }
}
