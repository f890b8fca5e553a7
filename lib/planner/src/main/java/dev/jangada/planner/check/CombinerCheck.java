package dev.jangada.planner.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.check.Effects;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a user's combiner, and checks on the first values of a few keys that the reduction gives the same numbers with
 * and without it. The reduction sees only a part of a group here, so it must be free of effects. Owned by the task's
 * thread.
 */
public final class CombinerCheck implements CombineFunction<Object, Object> {
    /** The context of an additional call. It has no location, and ignores counters. */
    public static final TaskContext NO_CONTEXT = Sample.of("", "", null);

    private static final int MAX_SAMPLES = 1_000;
    private static final int MAX_VALUES = 5;
    private static final int CHECKS_PER_SIZE = 8;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?([eE][-+]?\\d{1,3}\\b)?");

    private final CombineFunction<Object, Object> combiner;
    private final Replay reduction;
    private final BooleanSupplier isChecked;
    private final CallSite call = CallSite.current();
    private final int[] checks = new int[MAX_VALUES + 1];
    private int samples;

    /** Creates a check for the reduction of the current API call. {@code isChecked} is asked after {@code define}. */
    public CombinerCheck(CombineFunction<Object, Object> combiner, Replay reduction, BooleanSupplier isChecked) {
        this.combiner = combiner;
        this.reduction = reduction;
        this.isChecked = call.hasCheck(Check.COMBINER) ? isChecked : () -> false;
    }

    @Override
    public void combine(Object key, Values<Object> values, Collector<Object> out) throws Exception {
        if (samples == MAX_SAMPLES || (samples++ == 0 && !mayReduce())) {
            samples = MAX_SAMPLES;
            combiner.combine(key, values, out);
            return;
        }
        Sample.Group group = new Sample.Group(new ArrayList<>(), MAX_VALUES);
        Values<Object> recording = group.recording(values);
        List<Iterator<Object>> opened = new ArrayList<>();
        combiner.combine(
                key,
                () -> {
                    opened.add(recording.iterator());
                    return opened.get(0);
                },
                out);
        Iterator<Object> rest = opened.isEmpty() ? recording.iterator() : opened.get(0);
        for (int i = group.read().size(); i < MAX_VALUES && rest.hasNext(); i++) {
            rest.next();
        }
        List<Object> first = group.read();
        if (!first.isEmpty() && checks[first.size()]++ < CHECKS_PER_SIZE) {
            Trial.disagreement(() -> results(key, first), (a, b) -> agree(a, b, first))
                    .ifPresent(results -> {
                        throw call.refusal(
                                Check.COMBINER, message("the combiner changes the result of " + call, first, results));
                    });
        }
    }

    /** Returns the message for values whose results disagree. */
    public static String message(String problem, List<?> values, List<List<?>> results) {
        return problem + ", which then depends on the splits: values with the numbers " + numbers(values)
                + " give different results: "
                + results.stream()
                        .map(each -> each.size() + " with " + numbers(each))
                        .distinct()
                        .toList()
                + "; a combiner may run any number of"
                + " times, so remove it, or combine sums and counts and compute the result from those";
    }

    private boolean mayReduce() {
        // The bytecode does not show the effects of the other objects that a job holds.
        Copies copies = new Copies(JobDefinition.class::isAssignableFrom);
        return isChecked.getAsBoolean()
                && copies.of(reduction).isPresent()
                && copies.functions.stream().allMatch(each -> each == reduction || Effects.isFree(each));
    }

    private List<List<?>> results(Object key, List<Object> values) throws Exception {
        List<?> plain = reduced(key, values);
        List<Object> rotated = new ArrayList<>(values);
        for (int i = 1; i < values.size(); i++) {
            Collections.rotate(rotated, 1);
            if (!agree(plain, reduced(key, rotated), values)) {
                return List.of(plain); // A combiner may reorder values, and thus break a tie in another way.
            }
        }
        List<Object> partly = new ArrayList<>(values.subList(values.size() - 1, values.size()));
        partly.addAll(0, values.size() == 1 ? List.of() : combined(key, values.subList(0, values.size() - 1)));
        return List.of(
                plain, reduced(key, combined(key, values)), reduced(key, partly), reduced(key, combined(key, partly)));
    }

    private List<Object> combined(Object key, List<Object> values) throws Exception {
        Replay replay = (same, group, out) -> combiner.combine(same, Erasure.erase(group), out);
        return replay.results(key, new Sample.Group(values, 0), NO_CONTEXT);
    }

    /** Returns the numbers in each result. A key without values has no results. */
    private List<?> reduced(Object key, List<Object> values) throws Exception {
        List<Object> results = values.isEmpty()
                ? List.of()
                : ((Replay) new Copies(JobDefinition.class::isAssignableFrom)
                                .of(reduction)
                                .orElseThrow())
                        .results(key, new Sample.Group(values, 0), NO_CONTEXT);
        return results.stream().map(CombinerCheck::numbers).toList();
    }

    /**
     * Returns whether two lists of results have the same length and, apart from order and rounding, the same numbers.
     */
    public static boolean agree(List<?> one, List<?> other, List<?> values) {
        List<BigDecimal> left = numbers(one);
        List<BigDecimal> right = numbers(other);
        List<BigDecimal> inputs = numbers(values);
        double error = CheckedMerge.ROUNDING
                * Stream.of(left, right, inputs)
                        .flatMap(List::stream)
                        .filter(number -> number.scale() != 0)
                        .mapToDouble(number -> Math.abs(number.doubleValue()))
                        .sum();
        // Rounding a result, as %.2f does, may enlarge an error to one unit of its last digit.
        boolean isInexact =
                inputs.stream().anyMatch(number -> number.stripTrailingZeros().scale() > 0);
        boolean agree = one.size() == other.size() && left.size() == right.size();
        for (int i = 0; agree && i < left.size(); i++) {
            BigDecimal unit = isInexact ? unit(left.get(i)).min(unit(right.get(i))) : BigDecimal.ZERO;
            agree = left.get(i).subtract(right.get(i)).abs().subtract(unit).doubleValue() <= error;
        }
        return agree;
    }

    private static BigDecimal unit(BigDecimal number) {
        return number.stripTrailingZeros().ulp().min(BigDecimal.ONE);
    }

    /** Returns the numbers in a value and in its texts, in ascending order. */
    private static List<BigDecimal> numbers(Object value) {
        return Copies.contents(value).orElseThrow().stream()
                .map(Copies.Part::value)
                .filter(part -> part instanceof Number || part instanceof String || part instanceof Utf8)
                .flatMap(part -> NUMBER.matcher(part instanceof Utf8 text ? text.toString(ISO_8859_1) : part + "")
                        .results())
                .map(number -> new BigDecimal(number.group()))
                .sorted()
                .toList();
    }
}
