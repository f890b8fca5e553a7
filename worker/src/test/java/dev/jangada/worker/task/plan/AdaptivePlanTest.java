package dev.jangada.worker.task.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.Text;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.PlanCursor;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class AdaptivePlanTest {
    private static final int SLOTS = 2;

    /** Returns the partitions of the second step of a large job, which sorts the result of the first. */
    private static int partitions(UnaryOperator<DataSet<String>> between, int slots, long resultBytes) {
        JobGraph graph = JobGraph.of(
                job -> {
                    DataSet<String> lines =
                            job.read(Text.utf8()).map(Object::toString).distinct();
                    lines.writeText("all");
                    between.apply(lines).orderBy(by -> by.asc(line -> line)).writeText("sorted");
                },
                Arguments.of(Map.of()));
        PlanCursor start = PlanCursor.START.started(8, graph.fingerprint()).adaptive(slots);
        PlanCursor next = graph.step(start, "1").next().orElseThrow().cursor();
        PlanCursor at = graph.resolveForPreview(next, StepResults.NONE, branch -> 0);
        return AdaptivePlan.partitions(graph.step(at, "2"), at, StepResultParts.NONE, step -> resultBytes);
    }

    @Test
    void smallResultIsSortedWithoutASample() {
        assertThat(partitions(lines -> lines.filter(String::isEmpty), SLOTS, 1_000))
                .isOne();
    }

    @Test
    void resultThatIsLargeOrMayGrowIsPartitioned() {
        assertThat(partitions(lines -> lines, SLOTS, 2 << 20)).isEqualTo(16);
        assertThat(partitions(lines -> lines.flatMap(line -> List.of(line, line)), SLOTS, 1_000))
                .isEqualTo(16);
    }

    @Test
    void requestedNumberOfReducersIsKept() {
        assertThat(partitions(lines -> lines, 0, 1_000)).isEqualTo(8);
    }
}
