package dev.jangada.worker.task.resume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.planner.GraphSignature;
import dev.jangada.planner.JobGraph;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests changes after which a resumed job must start again. The planner sees the names of operators only from outside
 * its package.
 */
class ChangedOperatorsTest {
    private static void assertDiffer(JobDefinition before, JobDefinition after) {
        List<Integer> signature = GraphSignature.of(JobGraph.of(before, Arguments.none()));
        assertThat(GraphSignature.difference(JobGraph.of(before, Arguments.none()), signature))
                .isEmpty();
        assertThat(GraphSignature.difference(JobGraph.of(after, Arguments.none()), signature))
                .isPresent();
    }

    @Test
    void fractionAndSeedOfASampleAreCompared() {
        JobDefinition half = job -> job.read(Text.utf8()).sample(0.5, 1).writeText();
        assertDiffer(half, job -> job.read(Text.utf8()).sample(1, 1).writeText());
        assertDiffer(half, job -> job.read(Text.utf8()).sample(0.5, 2).writeText());
    }

    @Test
    void literalRecordsAreCompared() {
        assertDiffer(
                job -> job.of(List.of("old")).writeText(),
                job -> job.of(List.of("new")).writeText());
    }

    @Test
    void kindOfAJoinIsCompared() {
        assertDiffer(
                job -> job.generate(1)
                        .semiJoin(job.generate(2), left -> left, right -> right)
                        .writeText(),
                job -> job.generate(1)
                        .antiJoin(job.generate(2), left -> left, right -> right)
                        .writeText());
    }
}
