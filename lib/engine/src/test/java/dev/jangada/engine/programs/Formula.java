package dev.jangada.engine.programs;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/**
 * The user function of a statement. Each call is counted, so the counters reveal an extra or missing call.
 *
 * @param salt distinguishes this formula from others
 * @param counter the counter that it adds to
 * @param value the number of the broadcast variable that it reads, or {@link #NO_VALUE}
 */
record Formula(int salt, int counter, int value) {
    static final int NO_VALUE = -1;
    static final int COUNTERS = 5;
    static final List<String> WORDS = List.of("aa", "ab", "ba", "bb", "cc");

    /** The exclusive upper bound of results. It is small, so that equal records are common. */
    private static final int RANGE = 23;

    /** A formula that can be called. */
    interface Bound {
        long of(String word, long number);

        default long of(long number) {
            return of(word(number), number);
        }
    }

    Bound bind(LongConsumer count, ToLongFunction<String> shared) {
        return (word, number) -> {
            count.accept(1 + Math.floorMod(number + salt, 7));
            return Math.floorMod(number * (1 + salt % 5) + word.hashCode() + shared.applyAsLong(word) + salt, RANGE);
        };
    }

    static String word(long number) {
        return WORDS.get(Math.floorMod(number, WORDS.size()));
    }

    static String counterName(int counter) {
        return "c" + counter;
    }

    static boolean isEnough(long number) {
        return number % 4 == 2;
    }
}
