package dev.jangada.planner.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.PairObjectEmitter;
import dev.jangada.planner.transform.StageClasses;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.check.FunctionCode;
import dev.jangada.usercode.classfile.OwnClasses;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fails a task if a function's result depends on earlier records, as in {@code filter(seen::add)}, and thus on the
 * splits. If the task has changed a {@linkplain Copies variable or a field} of the function, copies of the function get
 * the arguments of a few calls again. With a cache, a buffer or a count for a log, they give the same result each time.
 * Owned by the task's thread.
 *
 * <p>A job that declares its functions expensive may rely on one call for each record. Such a function is checked with
 * one record, and only if it is certain to do nothing but compute and log.
 */
public final class StateCheck {
    /** The number of sampled calls at the start of a task. Afterwards, the distance between two of them doubles. */
    private static final int FIRST_SAMPLES = 8;

    private static final int MAX_VALUES = 1_000;

    private final Replay function;
    private final CallSite site;
    private final BooleanSupplier isExpensive;
    private final Copies copies;
    private final List<Sample> pending = new ArrayList<>();
    private Optional<Object> atStart = Optional.empty();
    private int samples;
    private int trials;
    private long untilSample;

    /** Null until the task has changed the function. Most never do, and need no analysis of their code. */
    private @Nullable Boolean isRepeatable;

    private StateCheck(Replay function, CallSite site, BooleanSupplier isExpensive) {
        this.function = function;
        this.site = site;
        this.isExpensive = isExpensive;
        this.copies = newCopies(site);
    }

    private static Copies newCopies(CallSite site) {
        return new Copies(Copies.classesOf(site));
    }

    /** Most functions hold nothing that can change, and need no check. */
    private static boolean isNeeded(Object function, CallSite site) {
        Copies copies = newCopies(site);
        return site.hasCheck(Check.STATE) && copies.of(function).isPresent() && copies.isMutable;
    }

    /** Adds the check to the new operator of a transform. It runs after the last record. */
    public static Operator<Object, Object> around(Operator<Object, Object> next, Transform transform, NodeTable nodes) {
        boolean hasFunction = transform.emitsAtMostOne()
                || transform instanceof Transform.Expand
                || (transform instanceof Transform.FlatMap flat
                        && !(flat.function() instanceof Transform.Parameterized));
        if (!hasFunction) {
            return next;
        }
        // The planner adds transforms that have no node. They may hold a function of the job, too.
        Optional<Node> node = nodes.all().stream()
                .filter(each -> each instanceof Node.Transformed step && step.transform() == transform)
                .findFirst();
        CallSite site = node.map(nodes::callSite)
                .orElseGet(() -> new CallSite(
                        "the job",
                        "",
                        nodes.definition(),
                        "",
                        nodes.callSite(nodes.all().get(0)).suppressed()));
        if (!isNeeded(transform, site)) {
            return next;
        }
        Replay replay = (record, unused, out) -> {
            Operator<Object, Object> operator = transform.createOperator(out::emit);
            operator.open(out.context(), out);
            operator.accept(record);
        };

        boolean isExpensive = nodes.isExpensive(node.map(nodes::number).orElse(0));
        return StageClasses.create(SampledStage.class, new StateCheck(replay, site, () -> isExpensive), next);
    }

    /**
     * Adds the check to the function of a join or a group. {@code isExpensive} is asked after {@code define} has
     * returned.
     */
    public static BiMapFunction<Object, Object, Object> around(
            BiMapFunction<Object, Object, Object> function, BooleanSupplier isExpensive) {
        CallSite site = CallSite.current();
        if (!isNeeded(function, site)) {
            return function;
        }
        StateCheck check = new StateCheck(Replay.of(function), site, isExpensive);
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
            BooleanSupplier isExpensive) {
        CallSite site = CallSite.current();
        if (!isNeeded(function, site)) {
            return function;
        }
        StateCheck check = new StateCheck(Replay.of(function, keys, values), site, isExpensive);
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
            BooleanSupplier isExpensive) {
        CallSite site = CallSite.current();
        if (!isNeeded(function, site)) {
            return function;
        }
        Replay replay = (record, unused, out) -> function.map(record, new PairObjectEmitter(out, keys, values));
        StateCheck check = new StateCheck(replay, site, isExpensive);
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
        if (samples == 0) {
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
        if (pending.isEmpty()) {
            return;
        }
        Copies now = newCopies(site);
        boolean isSuspect = atStart.isPresent() && hasChanged(function, now) && isRepeatable();
        // Each new copy would load a model or a large table again.
        boolean isCostly = isExpensive.getAsBoolean() || !Collections.disjoint(now.omitted, copies.unset);
        for (Sample sample : pending) {
            if (isSuspect
                    && isComplete(sample)
                    && !(isCostly && trials++ > 0)
                    && Trial.disagreement(() -> results(sample), Object::equals).isPresent()) {
                throw site.refusal(
                        Check.STATE,
                        "the function of " + site + " remembers earlier records in a variable or a field, so its"
                                + " result depends on how the input is divided among tasks: use distinct, limit or"
                                + " mapGroups, or transform for state that belongs to a task");
            }
        }
        pending.clear();
    }

    /**
     * Returns whether a copy behaves like the function, and changes nothing else. A copy that lacked a field could log
     * errors, exit or fill a static cache wrongly. One that used another system would send its record twice.
     */
    private boolean isRepeatable() {
        if (isRepeatable == null) {
            List<Object> parts = new ArrayList<>(copies.functions);
            parts.addAll(copies.containers.keySet());
            isRepeatable = site.instruction()
                    .map(at -> new FunctionCode(
                            new OwnClasses(at.type()),
                            classes -> classes.call(at.type().getName().replace('.', '/'), at.method(), at.offset()),
                            parts))
                    .map(code -> !code.reads(copies.omittedFields)
                            && !code.usesOtherSystems()
                            && (!isExpensive.getAsBoolean() || code.onlyComputes()))
                    .orElse(!isExpensive.getAsBoolean());
        }
        return isRepeatable;
    }

    /**
     * A call with a part of its group is not repeated. Otherwise:
     *
     * <ol>
     *   <li>A function sorts its group in a thread's buffer, and returns that buffer.
     *   <li>The copy fills the same buffer with the first values, before the engine has read the result.
     * </ol>
     */
    private static boolean isComplete(Sample sample) {
        return Stream.of(sample.first(), sample.second())
                .noneMatch(argument ->
                        argument instanceof Sample.Group group && group.read().size() >= MAX_VALUES);
    }

    private boolean hasChanged(Object current, Copies now) {
        return (now.of(current).isEmpty() || !now.parts.equals(copies.parts))
                && copies.resources.containsAll(now.resources);
    }

    /** Returns a copy, or empty if it would lack more fields than the function did at the start. */
    private Optional<Object> copy(Object original) {
        Copies now = newCopies(site).withViewsOf(copies);
        return now.of(original).filter(unused -> copies.omitted.containsAll(now.omitted));
    }

    private List<Object> results(Sample sample) throws Exception {
        Object fresh = copy(atStart.orElseThrow()).orElseThrow();
        List<Object> results = List.of(result(fresh, sample), result(fresh, sample), result(fresh, sample));
        // A function that only reads the container may get a value of the same record from an earlier function.
        if (results.stream().distinct().count() > 1 || !hasChanged(fresh, newCopies(site))) {
            return results;
        }
        Object late = result(copy(function).orElse(fresh), sample);
        // Copying itself changes the result of a cache that recognizes an entry by its identity.
        return late.equals(results.get(0))
                        || !result(copy(fresh).orElse(fresh), sample).equals(result(fresh, sample))
                ? results
                : List.of(results.get(0), late);
    }

    private static Object result(Object copy, Sample sample) throws Exception {
        return Copies.contents(((Replay) copy).results(sample.first(), sample.second(), sample))
                .orElseThrow();
    }
}
