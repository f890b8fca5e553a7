package dev.jangada.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.protocol.v1.JobCode;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StatedCodeTest {
    /** Takes the code of a function and of a condition from its arguments. */
    public static final class Stating implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String function = job.arguments().string("function");
            String condition = job.arguments().string("condition");
            DataSet<Long> numbers = job.generate(3);
            numbers.iterate(2, (current, loop) -> {
                        CallSite.withCode(condition, () -> {
                            loop.until(loop.number(), number -> true);
                            return loop;
                        });
                        return CallSite.withCode(function, () -> current.filter(number -> true));
                    })
                    .writeText();
        }
    }

    private static JobGraph graph(String function, String condition) {
        return JobGraph.of(
                Stating.class,
                Arguments.of(Map.of("function", function, "condition", condition)),
                new OutputOptions(Optional.empty(), OptionalLong.empty()));
    }

    private static JobCode code(String function, String condition) {
        return OperatorCode.of(graph(function, condition), Stating.class);
    }

    @Test
    void changedFunctionAffectsOnlyItsOperator() {
        JobGraph graph = graph("b", "c");

        assertThat(OperatorCode.changed(graph, code("a", "c"), code("b", "c")).stream()
                        .mapToObj(operator ->
                                OperatorCode.callSites(graph).get(operator).method()))
                .containsExactly("filter");
        assertThat(code("a", "c").getSetup()).isEqualTo(code("b", "c").getSetup());
    }

    @Test
    void conditionIsSetupCode() {
        assertThat(code("a", "c").getSetup()).isNotEqualTo(code("a", "d").getSetup());
        assertThat(code("a", "c").getOperatorsList()).isEqualTo(code("a", "d").getOperatorsList());
    }
}
