package dev.jangada.planner.check;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.PairObjectEmitter;
import dev.jangada.planner.transform.StageClasses;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fails a task if a lambda's result depends on earlier records, as in {@code filter(seen::add)}, and thus on the splits.
 * If the task has changed a {@linkplain Copies container} of the lambda, copies of the lambda get the arguments of a few calls
 * again. With a cache, a buffer or a count for a log, they give the same result each time. Owned by the task's thread.
 */
public final class StateCheck {
    /** The number of sampled calls at the start of a task. Afterwards, the distance between two of them doubles. */
    private static final int FIRST_SAMPLES = 8;

    private static final int MAX_VALUES = 1_000;

    private final Replay function;
    private final CallSite site;
    private final BooleanSupplier isChecked;
    private final Copies copies = new Copies();
    private final List<Sample> pending = new ArrayList<>();
    private Optional<Object> atStart = Optional.empty();
    private int samples;
    private long untilSample;

    private StateCheck(Replay function, CallSite site, BooleanSupplier isChecked) {
        this.function = function;
        this.site = site;
        this.isChecked = isChecked;
    }

    /** Most functions capture no container, and need no check. */
    private static boolean isNeeded(Object function) {
        Copies copies = new Copies();
        return copies.of(function).isPresent() && copies.isMutable;
    }

    /** Adds the check to the new operator of a transform. It runs after the last record. */
    public static Operator<Object, Object> around(Operator<Object, Object> next, Transform transform, NodeTable nodes) {
        boolean hasFunction = transform.emitsAtMostOne()
                || transform instanceof Transform.Expand
                || (transform instanceof Transform.FlatMap flat
                        && !(flat.function() instanceof Transform.Parameterized));
        if (!hasFunction || !isNeeded(transform)) {
            return next;
        }
        Replay replay = (record, unused, out) -> {
            Operator<Object, Object> operator = transform.createOperator(out::emit);
            operator.open(out.context(), out);
            operator.accept(record);
        };
        CallSite site = nodes.all().stream()
                .filter(node -> node instanceof Node.Transformed each && each.transform() == transform)
                .map(nodes::callSite)
                .findFirst()
                .orElseGet(CallSite::current);
        return StageClasses.create(SampledStage.class, new StateCheck(replay, site, () -> true), next);
    }

    /** Adds the check to the function of a join or a group. {@code isChecked} is asked after {@code define} has returned. */
    public static BiMapFunction<Object, Object, Object> around(
            BiMapFunction<Object, Object, Object> function, BooleanSupplier isChecked) {
        if (!isNeeded(function)) {
            return function;
        }
        StateCheck check = new StateCheck(Replay.of(function), CallSite.current(), isChecked);
        return (a, b) -> {
            Object result = check.isDue() ? check.watch(a, b, function) : function.map(a, b);
            check.run();
            return result;
        };
    }

    /** Adds the check to a function that emits pairs of the given types for a group. */
    public static ReduceFunction<Object, Object, Object, Object> around(
            ReduceFunction<Object, Object, Object, Object> function,
            LazyType keys,
            LazyType values,
            BooleanSupplier isChecked) {
        if (!isNeeded(function)) {
            return function;
        }
        StateCheck check = new StateCheck(Replay.of(function, keys, values), CallSite.current(), isChecked);
        return (key, group, out) -> {
            function.reduce(key, check.isDue() ? Erasure.erase(check.watch(key, group, (a, b) -> b)) : group, out);
            check.run();
        };
    }

    /** Adds the check to a function that emits pairs for a record. It has no operator if it emits into a shuffle. */
    public static PairFlatMapFunction<Object, Object, Object> aroundPairs(
            PairFlatMapFunction<Object, Object, Object> function,
            LazyType keys,
            LazyType values,
            BooleanSupplier isChecked) {
        if (!isNeeded(function)) {
            return function;
        }
        Replay replay = (record, unused, out) -> function.map(record, new PairObjectEmitter(out, keys, values));
        StateCheck check = new StateCheck(replay, CallSite.current(), isChecked);
        return (record, out) -> {
            if (check.isDue()) {
                check.remember(record, "", out.context());
            }
            function.map(record, out);
            check.run();
        };
    }

    boolean isDue() {
        return --untilSample < 0;
    }

    /** Copies the arguments of the call that follows. A {@link Sample.Group} is filled during that call. */
    void remember(Object a, Object b, @Nullable TaskContext context) {
        if (samples == 0 && isChecked.getAsBoolean()) {
            atStart = copies.of(function);
        }
        untilSample = ++samples < FIRST_SAMPLES ? 0 : 1L << (samples - FIRST_SAMPLES);
        sampled(a).ifPresent(first -> sampled(b).ifPresent(second -> pending.add(Sample.of(first, second, context))));
    }

    private Optional<Object> sampled(Object argument) {
        return argument instanceof Sample.Group ? Optional.of(argument) : new Copies().of(argument);
    }

    /** Samples a call of which one argument may be a group. That is replaced by a view that records its values. */
    private Object watch(Object a, Object b, BiMapFunction<Object, Object, Object> call) throws Exception {
        Sample.Group group = new Sample.Group(new ArrayList<>(), MAX_VALUES);
        remember(a instanceof Values<?> ? group : a, b instanceof Values<?> ? group : b, null);
        return call.map(group.recording(a), group.recording(b));
    }

    /** Checks the calls that were sampled since the last run. */
    void run() {
        boolean hasChanged = !pending.isEmpty() && atStart.isPresent() && hasChanged(function);
        while (!pending.isEmpty()) {
            Sample sample = pending.remove(0);
            if (hasChanged
                    && Trial.disagreement(() -> results(sample), Object::equals).isPresent()) {
                throw new JobDefinitionException("the function of " + site + " remembers earlier"
                        + " records in a captured variable, so its result depends on how the input is divided among"
                        + " tasks: use distinct, limit or mapGroups, or transform for state that belongs to a task");
            }
        }
    }

    private boolean hasChanged(Object current) {
        Copies now = new Copies();
        return now.of(current).isPresent() ? !now.parts.equals(copies.parts) : !now.hasResource;
    }

    private List<Object> results(Sample sample) throws Exception {
        Replay fresh = (Replay) Copies.copy(atStart.orElseThrow());
        List<Object> results = new ArrayList<>();
        for (Object copy :
                List.of(fresh, fresh, fresh, new Copies().of(function).orElse(fresh))) {
            List<Object> emitted = ((Replay) copy).results(sample.first(), sample.second(), sample);
            results.add(Copies.contents(emitted).orElseThrow());
        }
        // A function that only reads the container may get a value of the same record from an earlier function.
        return hasChanged(fresh) ? results : results.subList(0, 3);
    }
}
