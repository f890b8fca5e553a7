package dev.jangada.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Resources;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.PlanCursor;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResourceNeedsTest {
    private static final Resources MODEL =
            Resources.NONE.with("gpu", 1).memory(100).maxTasks(4);
    private static final Resources SERVICE = MODEL.with("db", 1).memory(50).maxTasks(2);

    private static JobGraph graph(JobDefinition definition) {
        return JobGraph.of(definition, Arguments.of(Map.of()));
    }

    private static List<Resources> needs(JobDefinition definition) {
        JobGraph graph = graph(definition);
        return graph.needs(graph.resolveForPreview(PlanCursor.START, StepResults.NONE, branch -> 0));
    }

    @Test
    void operatorsOfOneTaskAddTheirNeedsAndShareTheirGpus() {
        assertThat(needs(job -> job.readText()
                        .pipe("a")
                        .withResources(MODEL)
                        .pipe("b")
                        .withResources(SERVICE)
                        .writeText()))
                .containsExactly(SERVICE.memory(150), Resources.NONE);
    }

    @Test
    void taskRunsOnlyOneBranch() {
        assertThat(needs(job -> job.readText()
                        .pipe("a")
                        .withResources(MODEL)
                        .union(job.readText().pipe("b").withResources(SERVICE))
                        .writeText()))
                .containsExactly(SERVICE.memory(100), Resources.NONE);
    }

    @Test
    void operatorAfterAShuffleRunsInTheReduceTasks() {
        assertThat(needs(job ->
                        job.readText().distinct().pipe("a").withResources(MODEL).writeText()))
                .containsExactly(Resources.NONE, MODEL);
    }

    @Test
    void resourcesAreNotPartOfTheFingerprint() {
        assertThat(graph(job -> job.readText().pipe("a").withResources(MODEL).writeText())
                        .fingerprint())
                .isEqualTo(graph(job -> job.readText().pipe("a").writeText()).fingerprint());
    }

    @Test
    void sourceHasNoOperator() {
        assertThatThrownBy(
                        () -> graph(job -> job.readText().withResources(MODEL).writeText()))
                .hasMessageContaining("must directly follow an operator");
    }
}
