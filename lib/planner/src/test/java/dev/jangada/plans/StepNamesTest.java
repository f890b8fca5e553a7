package dev.jangada.plans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Tsv;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PlanPrinter;
import dev.jangada.planner.PlanPrinter.BuildSide;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the names of steps. This class is outside the planner's package, because call sites skip that package. */
class StepNamesTest {
    record User(String name, String country) {}

    record Visit(String user, long time) {}

    record Total(String country, long time) {}

    /** Returns a job that gives the chosen ones of its data sets their names. */
    private static JobGraph report(String... chosen) {
        BiConsumer<DataSet<?>, String> name = (data, title) -> {
            if (Set.of(chosen).contains(title)) {
                data.named(title);
            }
        };
        JobDefinition definition = job -> {
            DataSet<User> users = job.read(Tsv.of(User.class));
            name.accept(users, "people");
            DataSet<User> known = users.filter(user -> !user.country().isEmpty());
            name.accept(known, "known");
            DataSet<Total> totals = job.read(Tsv.of(Visit.class), "visits")
                    .join(known, Visit::user, User::name)
                    .map((visit, user) -> new Total(user.country(), visit.time()))
                    .keyBy(Total::country)
                    .aggregate(Total.class, all -> all.sum(Total::time));
            name.accept(totals, "totals");
            var ranking = totals.orderBy(by -> by.desc(Total::time));
            name.accept(ranking, "ranking");
            ranking.writeText();
        };
        return JobGraph.of(definition, Arguments.none());
    }

    private static List<String> names(JobGraph graph, BuildSide side) {
        return PlanPrinter.print(graph, side)
                .lines()
                .filter(line -> line.startsWith("step "))
                .map(line -> line.substring(line.indexOf(": ") + 2))
                .toList();
    }

    @Test
    void stepIsNamedAfterItsOperatorAndItsData() {
        assertThat(names(report(), BuildSide.SMALL))
                .containsExactly("filter User", "aggregate visits", "orderBy Total");
        assertThat(names(report(), BuildSide.LARGE)).contains("join visits with User");
    }

    @Test
    void givenNamesReplaceThoseOfStepsAndOfTheirData() {
        assertThat(names(report("people", "totals"), BuildSide.SMALL))
                .containsExactly("filter people", "totals", "orderBy totals");
        assertThat(names(report("known", "ranking"), BuildSide.SMALL))
                .containsExactly("known", "aggregate visits", "ranking");
    }

    @ParameterizedTest
    @EnumSource
    void namesChangeNeitherThePlanNorWhatAResumeCompares(BuildSide side) {
        JobGraph named = report("people", "known", "totals", "ranking");

        assertThat(PlanHistoryTest.firstChange(report(), named)).isEmpty();
        assertThat(PlanPrinter.print(named, side).replaceAll("(?m)^step .*", ""))
                .isEqualTo(PlanPrinter.print(report(), side).replaceAll("(?m)^step .*", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "two\nlines", "0123456789012345678901234567890123456789012345678901234567890"})
    void nameIsOneShortLine(String name) {
        JobDefinition definition = job -> job.readText().named(name).writeText();

        assertThatThrownBy(() -> JobGraph.of(definition, Arguments.none()))
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContaining("1 to 60 characters");
    }

    @Test
    void callThatThePlannerMakesInAStreamHasThePlaceOfTheUsersCall() {
        StagedOperator operator = new StagedOperator() {
            @Override
            public byte[] plan(byte[] state, StagePlanning planning) {
                return state;
            }

            @Override
            public StagePlan stage(byte[] plan) {
                return StagePlan.of("nothing", 1, task -> {});
            }
        };
        JobDefinition definition =
                job -> job.runStages(operator, List.of(job.readText().map(Utf8::of)), Type.STRING)
                        .writeText();
        JobGraph graph = JobGraph.of(definition, Arguments.none());

        assertThat(graph.nodes())
                .extracting(node -> graph.callSite(node).line())
                .allMatch(line -> line.isEmpty() || line.startsWith("StepNamesTest.java"));
    }
}
