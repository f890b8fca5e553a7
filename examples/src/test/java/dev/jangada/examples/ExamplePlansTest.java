package dev.jangada.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.examples.tpch.Tpch;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.PlanPrinter;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Compares the steps of every built-in job with a committed file. {@code docs/internals/planner.md} explains the
 * notation.
 */
class ExamplePlansTest {

    private static final Path PLANS = Path.of("src/test/resources/plans.txt");

    private static final Map<String, Map<String, String>> REQUIRED_ARGUMENTS = Map.of(
            "grep", Map.of("pattern", "error"), "match", Map.of("pattern", "error"), "tpch", Map.of("query", "3"));

    @Test
    void stepsOfTpchQuery5ReadSixNamedTables() {
        JobGraph graph = JobGraph.of(Tpch.class, Arguments.of(Map.of("query", "5")), OutputOptions.NONE);
        List<String> tables = new ArrayList<>();
        for (Optional<PlanCursor> next = Optional.of(PlanCursor.START); next.isPresent(); ) {
            PlanCursor at = graph.resolveForPreview(next.get(), new PlanPrinter.AssumedSize(0), branch -> 0);
            PhysicalStep step = graph.step(at, "step" + at.entry());
            assertThat(step.label().name().title())
                    .containsPattern(" (region|nation|customer|orders|supplier|lineitem|Answer)");
            for (int i = 0; i < step.branches().size(); i++) {
                if (step.branches().get(i).source().isInput()) {
                    tables.add(step.label().name().table(i, List.of()));
                }
            }
            next = step.next().map(NextStep::cursor);
        }

        assertThat(tables).containsExactlyInAnyOrder("region", "nation", "customer", "orders", "supplier", "lineitem");
    }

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
