package dev.jangada.planner.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.type.Type;
import dev.jangada.usercode.CallSite;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks on the first values of a few keys that a user's aggregate gives the same numbers whether it adds the last
 * value or merges it. Owned by the task's thread.
 */
public final class AggregateCheck {
    private static final int MAX_SAMPLES = 256;
    private static final int MAX_VALUES = 4;
    private static final int CHECKS_PER_SIZE = 4;

    private final AggregateFunction<Object, Object, Object> function;
    private final Type<Object> type;
    private final BooleanSupplier isChecked;
    private final CallSite call = CallSite.current();
    private final int[] checks = new int[MAX_VALUES + 1];
    private int samples;

    private record Outcome(List<Number> accumulator, List<Number> result) {}

    /** Creates a check for the current API call. {@code isChecked} is asked after {@code define} has returned. */
    public AggregateCheck(
            AggregateFunction<Object, Object, Object> function, Type<Object> type, BooleanSupplier isChecked) {
        this.function = function;
        this.type = type;
        this.isChecked = call.hasCheck(Check.MERGE) ? isChecked : () -> false;
    }

    /** Returns a list for the first values of a new accumulator, or null if enough accumulators have one. */
    public @Nullable List<Object> newSample() {
        return samples < MAX_SAMPLES && ++samples > 0 ? new ArrayList<>() : null;
    }

    /** Adds a value to a sample and checks it. Returns whether the sample needs more values. */
    public boolean add(List<Object> sample, Object value) throws IllegalAccessException {
        if (!isChecked.getAsBoolean()
                || !new Copies().of(value).map(sample::add).orElse(false)) {
            return false;
        }
        if (sample.size() > 1 && checks[sample.size()]++ < CHECKS_PER_SIZE) {
            check(sample);
        }
        return sample.size() < MAX_VALUES;
    }

    private void check(List<Object> values) throws IllegalAccessException {
        int last = values.size() - 1;
        List<Number> inputs = Copies.contents(values).orElse(List.of()).stream()
                .map(Copies.Part::value)
                .filter(Number.class::isInstance)
                .<Number>map(number -> ((Number) number).doubleValue())
                .toList();
        Trial.disagreement(
                        () -> List.of(
                                outcome(added(values)),
                                outcome(function.merge(
                                        added(values.subList(0, last)), added(values.subList(last, last + 1))))),
                        (one, other) -> CheckedMerge.agree(one.result(), other.result(), inputs)
                                // finish may enlarge a rounding error, for example by rounding to a whole number.
                                || (one.accumulator().stream().anyMatch(CheckedMerge::isFractional)
                                        && CheckedMerge.agree(one.accumulator(), other.accumulator(), inputs)))
                .ifPresent(outcomes -> {
                    throw call.refusal(
                            Check.MERGE,
                            "in the function of " + call + ", merge disagrees with add, so the"
                                    + " result depends on the splits: adding " + values.size() + " values gives "
                                    + outcomes.get(0).result() + ", but merging the last one gives "
                                    + outcomes.get(1).result()
                                    + "; make merge return an accumulator of the values of both arguments");
                });
    }

    /** Returns an accumulator as it arrives from a shuffle. */
    private Object added(List<Object> values) throws Exception {
        Object accumulator = function.create();
        for (Object value : values) {
            accumulator = function.add(accumulator, Copies.copy(value));
        }
        return CheckedMerge.copy(type, accumulator);
    }

    private Outcome outcome(Object accumulator) throws Exception {
        List<Number> parts = CheckedMerge.numbers(accumulator instanceof List<?> list ? list : List.of(accumulator));
        return new Outcome(parts, CheckedMerge.numbers(List.of(function.finish(accumulator))));
    }
}
