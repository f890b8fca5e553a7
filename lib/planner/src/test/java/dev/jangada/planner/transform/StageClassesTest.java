package dev.jangada.planner.transform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.Operator;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StageClassesTest {
    private static Operator<Object, Object> above(int limit, List<Object> out) {
        return filter(number -> (Integer) number > limit, out);
    }

    private static Operator<Object, Object> filter(FilterFunction<Object> condition, List<Object> out) {
        return new Transform.Filter(condition).createOperator(out::add);
    }

    @Test
    void stagesShareAClassOnlyIfTheirFunctionsDo() {
        List<Object> out = new ArrayList<>();
        assertThat(above(1, out).getClass())
                .isEqualTo(above(2, out).getClass())
                .isNotEqualTo(filter(number -> true, out).getClass());
    }

    @Test
    void stagesOfOneClassKeepTheirOwnFunctions() throws Exception {
        List<Object> out = new ArrayList<>();
        Operator<Object, Object> low = above(1, out);
        Operator<Object, Object> high = above(5, out);
        low.accept(2);
        high.accept(3);
        assertThat(out).containsExactly(2);
    }
}
