package dev.jangada.plans;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.planner.graph.StatedCode;
import dev.jangada.usercode.CallSite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatedCodeTest {
    /** Takes the code of a function and of a condition from its arguments. */
    public static final class Stating implements JobDefinition, StatedCode {
        @Override
        public boolean covers(String argument) {
            return true;
        }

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

    private static OperatorCode code(String function, String condition) {
        return OperatorCode.of(graph(function, condition), Stating.class, new TreeMap<>());
    }

    @Test
    void changedFunctionAffectsOnlyItsOperator() {
        OperatorCode before = code("a", "c");
        OperatorCode after = code("b", "c");
        List<CallSite> sites = graph("b", "c").callSites();

        assertThat(IntStream.range(0, sites.size())
                        .filter(i -> !before.operators()
                                .get(i)
                                .equals(after.operators().get(i)))
                        .mapToObj(i -> sites.get(i).method()))
                .containsExactly("filter");
        assertThat(before.settings()).isEqualTo(after.settings());
    }

    @Test
    void conditionIsSetupCode() {
        assertThat(code("a", "c").settings()).isNotEqualTo(code("a", "d").settings());
        assertThat(code("a", "c").operators()).isEqualTo(code("a", "d").operators());
    }
}
