package dev.jangada.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.lifecycle.JobState;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Slow;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Model-checks the core with one crash and one leader change. {@code -Dworld.crashes=2 -Dworld.terms=2} selects a
 * larger model, which takes much longer.
 */
class ModelCheckerSimTest {
    private static final int CRASHES = Integer.getInteger("world.crashes", 1);
    private static final int TERMS = Integer.getInteger("world.terms", 1);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Slow
    void everyStateIsSoundAndLeadsToAnEnd(boolean isDeterministic) {
        ModelChecker all = ModelChecker.from(ModelState.begin(isDeterministic, CRASHES, TERMS));
        System.out.println(
                "deterministic " + isDeterministic + ", crashes " + CRASHES + ", leader changes " + TERMS + ": " + all);
        assertThat(all.states()).isGreaterThan(1_000);
        assertThat(all.ends()).containsKey(JobState.SUCCEEDED);
    }

    @Test
    @Slow
    void jobWithTwoStepsEndsRightAfterAnyFaultOfAWorker() {
        ModelChecker all = ModelChecker.from(TwoStepModel.begin(CRASHES));
        System.out.println("two steps, faults " + CRASHES + ": " + all);
        assertThat(all.states()).isGreaterThan(1_000);
        assertThat(all.ends()).containsOnlyKeys(JobState.SUCCEEDED);
    }

    /** Validates the state reduction: states with the same canonical form must have successors with the same forms. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @LongForm
    void equivalentStatesHaveEquivalentSuccessors(boolean isDeterministic) {
        compare(ModelState.begin(isDeterministic, CRASHES, 0));
        compare(ModelState.begin(isDeterministic, 0, TERMS));
    }

    private static void compare(ModelState first) {
        Map<String, Set<String>> followers = new HashMap<>();
        Set<Long> seen = new HashSet<>();
        Deque<ModelState> open = new ArrayDeque<>();
        open.push(first);
        while (!open.isEmpty()) {
            ModelState world = open.pop();
            if (seen.add(world.key())) {
                List<ModelState> next = world.next();
                Set<String> forms = next.stream().map(ModelCheckerSimTest::form).collect(Collectors.toSet());
                Set<String> known = followers.putIfAbsent(form(world), forms);
                assertThat(forms).isEqualTo(known == null ? forms : known);
                next.forEach(open::push);
            }
        }
        System.out.printf("%,d states have %,d forms%n", seen.size(), followers.size());
        assertThat(seen).hasSizeGreaterThan(followers.size());
    }

    private static String form(ModelState world) {
        return new String(world.canonicalForm(), StandardCharsets.ISO_8859_1);
    }
}
