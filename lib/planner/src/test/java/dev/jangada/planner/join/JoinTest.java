package dev.jangada.planner.join;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.JoinValue;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.PairObjectEmitter;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class JoinTest {

    private static final class Nowhere implements Collector<Object> {
        @Override
        public void emit(Object pair) {
            // The test ignores the results.
        }

        @Override
        public TaskContext context() {
            throw new UnsupportedOperationException("no place");
        }
    }

    private static void join(int held) throws Exception {
        Values<Object> values = () -> Collections.<Object>nCopies(held, new JoinValue(true, "x", 1 << 20))
                .iterator();
        new Join.JoinReducer(new ValueJoin(ValueJoin.Kind.INNER, (a, b) -> a, false, true))
                .reduce(
                        "key",
                        values,
                        new PairObjectEmitter(new Nowhere(), LazyType.of(Type.STRING), LazyType.of(Type.STRING)));
    }

    @Test
    void tooManyBuildValuesForOneKeyAreRejected() throws Exception {
        join(63);
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> join(64))
                .withMessageContaining("has more than 64 MiB of values for this key")
                .withMessageContaining("swap the two sides of the join");
    }
}
