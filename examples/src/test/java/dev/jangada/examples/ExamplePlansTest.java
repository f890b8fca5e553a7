package dev.jangada.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PlanPrinter;
import dev.jangada.planner.graph.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares the steps of every built-in job with a committed file. {@code docs/internals/planner.md} explains the notation. */
class ExamplePlansTest {

    private static final Path PLANS = Path.of("src/test/resources/plans.txt");

    private static final Map<String, Map<String, String>> REQUIRED_ARGUMENTS = Map.of(
            "grep", Map.of("pattern", "error"), "match", Map.of("pattern", "error"), "tpch", Map.of("query", "3"));

    @Test
    void plansMatchTheCommittedFile() throws IOException, ClassNotFoundException {
        StringBuilder plans = new StringBuilder();
        for (BuiltInJobs.BuiltInJob job : BuiltInJobs.all().values()) {
            Arguments arguments = Arguments.of(REQUIRED_ARGUMENTS.getOrDefault(job.name(), Map.of()));
            JobGraph graph = JobGraph.of(Class.forName(job.className()), arguments, OutputOptions.NONE);
            plans.append(plans.isEmpty() ? "" : "\n").append("== " + job.name() + "\n");
            plans.append(PlanPrinter.print(graph, PlanPrinter.BuildSide.SMALL));
        }
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(PLANS, plans);
        }
        assertThat(plans.toString())
                .as("if the change of plan is intended, run this test with -Dgolden.update=true and review the diff")
                .isEqualTo(Files.readString(PLANS));
    }
}
