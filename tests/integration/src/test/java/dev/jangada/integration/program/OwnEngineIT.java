package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.SharedCluster;
import dev.jangada.integration.support.UserShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs staged operators from a user's source file on a cluster. {@code StagesTest} has the other breaches of the
 * contract.
 */
@ExtendWith(SharedCluster.class)
class OwnEngineIT {
    private static final String BROKEN = """
            import dev.jangada.api.*;
            import dev.jangada.api.staged.*;
            import dev.jangada.api.text.Utf8;
            import dev.jangada.api.type.Type;
            import java.util.List;

            public class Broken implements JobDefinition {
                public void define(JobBuilder job) {
                    var words = job.of(List.of("raft")).broadcastList();
                    job.runStages(new Engine(job.arguments().string("fault"), words), List.of(), Type.STRING).writeText();
                }

                record Engine(String fault, Broadcast<List<String>> words) implements StagedOperator {
                    public byte[] plan(byte[] state, StagePlanning planning) {
                        return new byte[fault.equals("plan") ? 5 << 20 : state.length + words.get().size()];
                    }

                    public StagePlan stage(byte[] plan) {
                        if (plan.length == 1) {
                            String name = fault.equals("name") ? "long ".repeat(100_000) : "write";
                            return StagePlan.of(name, 2, task -> task.write(0, Utf8.of("a"))).writing(1).passing(plan);
                        }
                        return StagePlan.of("read", 1, task -> {
                            task.readPartition(0, fault.equals("partition") ? 1 : 0, block -> {});
                            task.emit("read");
                        });
                    }
                }
            }
            """;

    private UserShell shell;

    @BeforeEach
    void createShell(@TempDir Path directory) {
        shell = new UserShell(directory);
    }

    private static String onCluster(String script) {
        return "export JANGADA_MASTERS=" + SharedCluster.masters() + "\n" + script;
    }

    @Test
    void exampleFindsTheMedianOfNumbersAndOfNone() throws IOException {
        long[] numbers = new Random(1).longs(20_000, -1_000_000, 3_000_000).toArray();
        shell.write(
                "numbers",
                LongStream.of(numbers).mapToObj(number -> number + "\n").collect(Collectors.joining()));
        shell.write("none", "");

        shell.succeed(onCluster("""
                jangada run $EXAMPLES/Median.java numbers --split-size 64k --output median
                jangada run $EXAMPLES/Median.java none --output nothing
                cat median/part-* nothing/part-* > printed
                jangada plan $EXAMPLES/Median.java numbers > plan
                """));

        assertThat(shell.read("printed"))
                .isEqualTo(
                        LongStream.of(numbers).sorted().skip(9_999).findFirst().orElseThrow() + "\n");
        assertThat(shell.read("plan")).contains("count", "the rest of runStages");
    }

    @ParameterizedTest
    @CsvSource({
        "partition, 'reads 1 partitions from number 1 of result 0, which has 1'",
        "plan, has a plan of 5242880 bytes"
    })
    void breachFailsItsJobAndBlamesNoWorker(String fault, String message) throws IOException {
        shell.write("Broken.java", BROKEN);

        ExternalCommand run = ExternalCommand.run(
                shell.command(onCluster("jangada run Broken.java --output out --arg fault=" + fault)));

        assertThat(run.code()).as(run.out()).isOne();
        assertThat(run.out()).contains(message).doesNotContain("could not read", "JobDefinitionException");
    }

    @Test
    void longNameOfAStageIsShortened() throws IOException {
        shell.write("Broken.java", BROKEN);

        shell.succeed(onCluster("jangada run Broken.java --output out --arg fault=name"));
    }
}
