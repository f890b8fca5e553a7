package dev.jangada.planner.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.usercode.CallSite;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the values of a key, and checks on a few of them that the merge function is associative. Owned by the task's
 * thread.
 *
 * <p>The check merges copies of three consecutive values in both groupings. It compares only the numbers in the two
 * results, because a text or a list may stand for a set, whose order does not matter.
 */
public final class CheckedMerge {
    /** The number of checks at the start of a task. Afterwards, the distance between two checks doubles. */
    private static final int FIRST_CHECKS = 8;

    /**
     * Relative to the largest fractional number of the values. It is far above the rounding error of a {@code float}.
     */
    static final double ROUNDING = 1e-5;

    private final MergeFunction<Object> function;
    private final Type<Object> type;
    private final BooleanSupplier isChecked;
    private final CallSite call = CallSite.current();
    private int checks;
    private long untilCheck;

    /** Creates a merge for the current API call. {@code isChecked} is asked after {@code define} has returned. */
    public CheckedMerge(MergeFunction<Object> function, Type<Object> type, BooleanSupplier isChecked) {
        this.function = function;
        this.type = type;
        this.isChecked = call.hasCheck(Check.MERGE) ? isChecked : () -> false;
    }

    /** Merges one or more values from first to last. */
    public Object merge(Iterable<Object> values) throws Exception {
        Iterator<Object> all = values.iterator();
        Object result = all.next();
        while (all.hasNext()) {
            Object next = all.next();
            if (--untilCheck < 0 && all.hasNext()) {
                Object third = all.next();
                check(result, next, third);
                result = merge(result, next);
                next = third;
            }
            result = merge(result, next);
        }
        return result;
    }

    /** Returns whether the next call with three values checks the function. */
    public boolean isCheckDue() {
        return untilCheck <= 0;
    }

    /** Merges two values, and counts that towards the next check. */
    public Object mergeNext(Object first, Object second) throws Exception {
        untilCheck--;
        return merge(first, second);
    }

    private Object merge(Object first, Object second) throws Exception {
        return FunctionResults.requireNonNull("merge", function.merge(first, second));
    }

    private void check(Object a, Object b, Object c) throws IllegalAccessException {
        untilCheck = ++checks < FIRST_CHECKS ? 0 : 1L << (checks - FIRST_CHECKS);
        List<Number> inputs = numbers(List.of(a, b, c));
        if (!inputs.isEmpty() && isChecked.getAsBoolean()) {
            Callable<List<List<Number>>> groupings = () -> List.of(
                    numbers(List.of(merge(merge(copy(a), copy(b)), copy(c)))),
                    numbers(List.of(merge(copy(a), merge(copy(b), copy(c))))));
            Trial.disagreement(groupings, (left, right) -> agree(left, right, inputs))
                    .ifPresent(results -> {
                        throw call.refusal(
                                Check.MERGE,
                                "the function of " + call + " is not associative, so its result"
                                        + " depends on the splits: three values with the numbers " + inputs
                                        + " give one of " + results
                                        + "; use count, sum or average, or mapGroups to process the values one by one");
                    });
        }
    }

    /** Returns a copy that the function may change. */
    private Object copy(Object value) {
        return copy(type, value);
    }

    static Object copy(Type<Object> type, Object value) {
        Utf8 encoded = Encoding.encode(type, value);
        return type.decoder().decode(Arrays.copyOf(encoded.bytes(), encoded.length()), 0, encoded.length());
    }

    static List<Number> numbers(List<?> values) throws IllegalAccessException {
        List<Number> numbers = new ArrayList<>();
        for (Object value : values) {
            if (value instanceof Number number) {
                numbers.add(number);
            } else if (value instanceof Record || value instanceof Optional<?> || isPlain(value)) {
                numbers.addAll(numbers(Copies.fields(value)));
            }
        }
        return numbers;
    }

    static boolean agree(List<Number> left, List<Number> right, List<Number> inputs) {
        double tolerance = ROUNDING
                * Stream.of(left, right, inputs)
                        .flatMap(List::stream)
                        .filter(CheckedMerge::isFractional)
                        .mapToDouble(number -> Math.abs(number.doubleValue()))
                        .reduce(Float.MIN_NORMAL, Math::max);
        boolean agree = true;
        for (int i = 0; left.size() == right.size() && i < left.size(); i++) {
            double difference =
                    Math.abs(left.get(i).doubleValue() - right.get(i).doubleValue());
            agree &= difference <= (isFractional(left.get(i)) ? tolerance : 0);
        }
        return agree || !Double.isFinite(tolerance);
    }

    static boolean isFractional(Number number) {
        return number instanceof Double || number instanceof Float || number instanceof BigDecimal;
    }

    /** Returns whether a value has only fields of primitive classes or of the JDK, so that it cannot contain itself. */
    private static boolean isPlain(@Nullable Object value) {
        return value != null
                && value.getClass().getClassLoader() != null
                && value.getClass().getSuperclass() == Object.class
                && !value.getClass().getModule().isNamed()
                && Copies.declared(value.getClass()).stream()
                        .allMatch(field -> field.getType().getClassLoader() == null
                                && field.getType() != Object.class
                                && field.getType() != Optional.class);
    }
}
