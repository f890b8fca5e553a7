package dev.jangada.planner.aggregate;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import dev.jangada.planner.check.AggregateCheck;
import dev.jangada.planner.check.CheckedMerge;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.types.FixedLengths;
import dev.jangada.usercode.loader.Signatures;
import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One aggregate, such as the sum of an expression.
 *
 * @param kind the function
 * @param value computes the input of the function from a record
 * @param type the type of these inputs; for a user-defined aggregate, the type of its accumulators
 * @param condition selects the records that the aggregate includes
 * @param mayBeEmpty whether a group may have no values, because they are missing or fail the condition
 * @param custom creates the accumulators, unless the kind and the type determine them
 */
public record AggregateColumn(
        Kind kind,
        MapFunction<Object, Object> value,
        Type<Object> type,
        FilterFunction<Object> condition,
        boolean mayBeEmpty,
        @Nullable Custom custom) {

    private static final Set<Class<?>> WHOLE = Set.of(Long.class, Integer.class, Short.class, Byte.class);
    private static final Set<Class<?>> FLOATING = Set.of(Double.class, Float.class);

    /** The aggregate functions. */
    public enum Kind {
        COUNT,
        COUNT_DISTINCT,
        SUM,
        AVERAGE,
        MIN,
        MAX,
        FIRST,
        TOP,
        REDUCE,
        USER_DEFINED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * An aggregate with parameters, such as a function of the user.
     *
     * @param result the class of its results
     * @param accumulators creates an accumulator, given whether it {@link GroupStates defers}
     */
    record Custom(Class<?> result, Function<Boolean, Accumulator> accumulators) {}

    /** Creates an aggregate of all records. Rejects a sum or an average of values that are not numbers. */
    public static AggregateColumn of(Kind kind, MapFunction<Object, Object> value, Type<Object> declared) {
        Type<Object> type = declared;
        if (declared instanceof ErasedType erased) {
            Class<?> content = Signatures.raw(Signatures.content(erased.declared()));
            type = Signatures.isErased(content) ? declared : Erasure.<Type<Object>>erase(Type.of(content));
        }
        if ((kind == Kind.SUM || kind == Kind.AVERAGE) && !isNumeric(type) && !(type instanceof ErasedType)) {
            throw notNumbers(kind, type.name());
        }
        return new AggregateColumn(kind, value, type, KnownFunctions.ALWAYS, declared instanceof ErasedType, null);
    }

    /**
     * Creates a user-defined aggregate of all records. It is checked if {@code isChecked} holds after {@code define}.
     */
    static AggregateColumn of(
            AggregateFunction<Object, Object, Object> function,
            MapFunction<Object, Object> value,
            LazyType values,
            BooleanSupplier isChecked) {
        Type<Object> accumulators = function.accumulatorType()
                .orElseGet(LazyType.declared(Signatures.declaredResult(function, "create"), function)::type);
        AggregateCheck check = new AggregateCheck(function, accumulators, isChecked);
        Custom custom = new Custom(
                Signatures.raw(Signatures.declaredResult(function, "finish")),
                defers -> new ObjectAccumulator.UserDefined(function, accumulators, check, typeOrNull(values), defers));
        return new AggregateColumn(Kind.USER_DEFINED, value, accumulators, KnownFunctions.ALWAYS, false, custom);
    }

    /** Creates an aggregate that merges the records themselves. */
    static AggregateColumn of(CheckedMerge merge, Type<Object> type) {
        Custom custom = new Custom(Object.class, defers -> new ObjectAccumulator.Merged(merge, type));
        return new AggregateColumn(Kind.REDUCE, KnownFunctions.ITSELF, type, KnownFunctions.ALWAYS, false, custom);
    }

    /** Creates an aggregate whose result is a list of the largest or the smallest records. */
    static AggregateColumn top(int limit, Type<Object> type, boolean keepsLargest) {
        Custom custom = new Custom(List.class, defers -> new TopAccumulator(type, limit, keepsLargest));
        return new AggregateColumn(Kind.TOP, KnownFunctions.ITSELF, type, KnownFunctions.ALWAYS, false, custom);
    }

    private static @Nullable Type<Object> typeOrNull(LazyType values) {
        try {
            return values.type();
        } catch (JobDefinitionException hasNoType) {
            return null;
        }
    }

    /** Returns whether the values of a type are certain to be neither views nor mutable. */
    static boolean isImmutable(Type<?> type) {
        if (type instanceof RecordType<?> records) {
            return records.recordClass().isRecord()
                    && EngineAccess.describe(records).parts().stream()
                            .allMatch(part -> part instanceof Description.Scalar
                                    && (part.type().isEnum() || isImmutable(Type.of(part.type()))));
        }
        return !Set.of(Object.class, Utf8.class, byte[].class).contains(classOf(type));
    }

    /** Returns whether values of a type are small, and stay as they are. Many of them may then wait in a batch. */
    static boolean canWait(@Nullable Type<?> type) {
        return Optional.ofNullable(type)
                .flatMap(EngineAccess::describe)
                .filter(values -> values instanceof Description.Structure
                        ? values.type().isRecord() && values.parts().stream().allMatch(AggregateColumn::isSmall)
                        : isSmall(values))
                .isPresent();
    }

    private static boolean isSmall(Description values) {
        Class<?> boxed = values.boxed();
        return values instanceof Description.Scalar
                && (WHOLE.contains(boxed)
                        || FLOATING.contains(boxed)
                        || boxed == BigDecimal.class
                        || Temporal.class.isAssignableFrom(boxed));
    }

    static JobDefinitionException notNumbers(Kind kind, String found) {
        return new JobDefinitionException(
                kind + "() needs numbers, not " + found + ": use reduce(...) for other types");
    }

    /** Returns whether the values of a type can be added. */
    public static boolean isNumeric(Type<?> type) {
        Class<?> values = classOf(type);
        return WHOLE.contains(values) || FLOATING.contains(values) || values == BigDecimal.class;
    }

    /** Returns the class of the values of a primitive type, and {@code Object} for any other type. */
    public static Class<?> classOf(Type<?> type) {
        for (Schema.Primitive primitive : Schema.Primitive.values()) {
            if (primitive.type().asKey() == type.asKey()) {
                return primitive.valueClass();
            }
        }
        return Object.class;
    }

    AggregateColumn where(FilterFunction<Object> further) {
        FilterFunction<Object> both =
                condition == KnownFunctions.ALWAYS ? further : record -> condition.test(record) && further.test(record);
        return new AggregateColumn(kind, value, type, both, true, custom);
    }

    /** Returns this aggregate for groups that may have no values. */
    AggregateColumn orEmpty() {
        return new AggregateColumn(kind, value, type, condition, true, custom);
    }

    /** Returns this aggregate for records that are mixed with {@link DistinctMarker markers}, given its position. */
    AggregateColumn amongMarkers(int position) {
        if (kind == Kind.COUNT_DISTINCT) {
            return new AggregateColumn(kind, marker -> true, type, new DistinctMarker(position)::equals, true, null);
        }
        FilterFunction<Object> ofRecords = each -> !(each instanceof DistinctMarker) && condition.test(each);
        return new AggregateColumn(kind, value, type, ofRecords, mayBeEmpty, custom);
    }

    /** Returns this aggregate of the values of {@link Pair pairs}. */
    AggregateColumn ofPairs() {
        return new AggregateColumn(
                kind,
                pair -> value.map(((Pair) pair).value()),
                type,
                pair -> condition.test(((Pair) pair).value()),
                mayBeEmpty,
                custom);
    }

    /** Returns whether {@link #fits} cannot tell the class of the results. */
    boolean mayHaveAnyClass() {
        return custom != null || type instanceof ErasedType;
    }

    boolean isUserDefined() {
        return kind == Kind.REDUCE || kind == Kind.USER_DEFINED;
    }

    /**
     * Returns whether the aggregate leaves out an empty {@code Optional} like null, and takes the content of any other.
     */
    boolean skipsMissing() {
        return custom == null && kind != Kind.FIRST;
    }

    /** Returns whether the result needs the number of values beside its own state. */
    boolean isCounted() {
        return kind == Kind.AVERAGE || (mayBeEmpty && (kind == Kind.SUM || kind == Kind.MIN || kind == Kind.MAX));
    }

    private boolean isFloating() {
        return FLOATING.contains(classOf(type));
    }

    Accumulator accumulator(boolean defers) {
        return switch (kind) {
            case COUNT, COUNT_DISTINCT -> new NumberAccumulator.Count();
            case TOP, REDUCE, USER_DEFINED ->
                Objects.requireNonNull(custom).accumulators().apply(defers);
            case SUM, AVERAGE -> sum();
            case FIRST -> new ObjectAccumulator.Extreme(type, 0);
            case MIN, MAX ->
                FixedLengths.isOneWord(type)
                        ? new NumberAccumulator.WordExtreme(type, kind == Kind.MAX)
                        : new ObjectAccumulator.Extreme(type, kind == Kind.MAX ? 1 : -1);
        };
    }

    private Accumulator sum() {
        if (type instanceof ErasedType) {
            return new NumberAccumulator.AnySum(kind);
        } else if (isFloating()) {
            return new NumberAccumulator.FloatingSum();
        }
        return WHOLE.contains(classOf(type)) ? new NumberAccumulator.WholeSum() : new NumberAccumulator.DecimalSum();
    }

    /** Returns whether the result can be stored in a component of a class, which is not a primitive class. */
    boolean fits(Class<?> component) {
        if (kind != Kind.USER_DEFINED
                && kind != Kind.COUNT
                && kind != Kind.COUNT_DISTINCT
                && type instanceof ErasedType) {
            return kind == Kind.MIN || kind == Kind.MAX || Number.class.isAssignableFrom(component);
        }
        boolean isDecimal = component == BigDecimal.class && !isFloating();
        return switch (kind) {
            case COUNT, COUNT_DISTINCT -> WHOLE.contains(component);
            case TOP, REDUCE, USER_DEFINED ->
                userResult().isAssignableFrom(component)
                        || component.isAssignableFrom(userResult())
                        || userResult() == Optional.class;
            case SUM ->
                isDecimal
                        || (isFloating() && FLOATING.contains(component))
                        || (WHOLE.contains(classOf(type)) && WHOLE.contains(component));
            case AVERAGE -> isDecimal || component == Double.class;
            case MIN, MAX, FIRST -> Aggregation.isTypeOf(type, component);
        };
    }

    /** Names the usual class of the result, for messages. */
    String resultName() {
        return switch (kind) {
            case COUNT, COUNT_DISTINCT -> "long";
            case TOP, REDUCE, USER_DEFINED -> userResult().getSimpleName();
            case SUM -> isFloating() ? "double" : WHOLE.contains(classOf(type)) ? "long" : "BigDecimal";
            case AVERAGE -> "double";
            case MIN, MAX, FIRST ->
                classOf(type) == Object.class ? type.name() : classOf(type).getSimpleName();
        };
    }

    private Class<?> userResult() {
        return Objects.requireNonNull(custom).result();
    }
}
