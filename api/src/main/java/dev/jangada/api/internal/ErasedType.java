package dev.jangada.api.internal;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ClassInspector;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The type of values whose class is generic or is not known when the job is defined. Each value is encoded together
 * with its class. All instances have the same encoding. Thread-safe.
 */
public final class ErasedType implements Type<Object> {
    private final java.lang.reflect.Type declared;
    private final String origin;
    private final Describer describer;
    private final List<ClassLoader> loaders;
    private final FieldCodec codec;
    private final ErasedType keyType;

    /** Whether the job sorts the values. It is set while the job is defined. */
    private volatile boolean isSorted;

    /** The class of the numbers that have been sorted. A race only delays the refusal of another class. */
    private @Nullable Class<?> sortedNumbers;

    /**
     * Creates the type, with the conversions of the job that this thread is defining.
     *
     * @param declared what is known about the class, such as {@code Optional<String>} or {@code Object}
     * @param loaders the class loaders in which the classes of values are looked up
     * @param origin the source line that creates the values, for messages
     */
    public ErasedType(java.lang.reflect.Type declared, List<ClassLoader> loaders, String origin) {
        this(declared, EngineAccess.describer(), loaders, origin, false, null);
    }

    /** Returns a type that encodes values of any class with the conversions of a job. */
    public static ErasedType ofAnyClass(Describer describer) {
        return new ErasedType(Object.class, describer, List.of(), "the job", false, null);
    }

    /** {@code shown} is the type of the values, if these are keys that the job sees again after they were encoded. */
    private ErasedType(
            java.lang.reflect.Type declared,
            Describer describer,
            List<ClassLoader> loaders,
            String origin,
            boolean isKey,
            @Nullable ErasedType shown) {
        this.declared = declared;
        this.describer = describer;
        this.loaders = loaders;
        this.origin = origin;
        this.codec = EngineAccess.codecOf(
                describer, new Description.Any(Object.class), isKey, loaders, new Inspector(isKey, shown));
        this.keyType = isKey ? this : new ErasedType(declared, describer, loaders, origin, true, null);
    }

    private final class Inspector implements ClassInspector {
        private final boolean isKey;
        private final @Nullable ErasedType shown;

        Inspector(boolean isKey, @Nullable ErasedType shown) {
            this.isKey = isKey;
            this.shown = shown;
        }

        @Override
        public @Nullable Consumer<Object> inspect(Description found) {
            if (isKey) {
                RecordComparisons.check(describer, found, false);
            }
            if (isSorted) {
                RecordComparisons.check(describer, found, true);
            }
            ErasedType values = shown;
            if (values == null || !found.contains(Encoding::hasKeyForms)) {
                return null;
            }
            String reason = "the key from " + origin + " has no declared class: make it a record that is not generic";
            return value -> Encoding.requireKeyForm(values, value, reason);
        }

        @Override
        public JobDefinitionException explain(JobDefinitionException refusal) {
            return new JobDefinitionException(
                    origin + " creates records that are grouped or written, but " + refusal.getMessage(), refusal);
        }
    }

    /**
     * Returns the type of keys that the job sees again. Keeping the form of a key slows a grouping down, so that is
     * done only if the declaration shows a decimal, a set or a map. Otherwise, the type refuses a key that would
     * change.
     */
    public Type<Object> asStoredKey() {
        return keyType == this || description().contains(Encoding::hasKeyForms)
                ? this
                : new ErasedType(declared, describer, loaders, origin, true, this);
    }

    /** Makes the type refuse a record with an order of its own, when it encodes the first one. */
    void refuseOtherOrders() {
        isSorted = true;
        keyType.isSorted = true;
    }

    FieldCodec codec() {
        return codec;
    }

    /** Returns the describer that has the conversions of the job. */
    public Describer describer() {
        return describer;
    }

    /** Describes what is known about the class of the values. */
    public Description description() {
        return describer.describe(declared);
    }

    /** Returns what is known about the class of the values. */
    public java.lang.reflect.Type declared() {
        return declared;
    }

    /** Returns the refusal of a destination that needs a schema, such as "a table". */
    public JobDefinitionException hasNoSchema(String destination) {
        java.lang.reflect.Type raw = declared instanceof ParameterizedType generic ? generic.getRawType() : declared;
        if (raw instanceof Class<?> generic && generic.isRecord()) {
            return new JobDefinitionException(
                    destination + " needs the classes of its columns, but " + origin + " creates the generic record "
                            + generic.getSimpleName() + ": map it to a record without type parameters");
        }
        return new JobDefinitionException(destination + " needs the class of its records, but " + origin
                + (declared == Object.class
                        ? " does not say it: import dev.jangada.api.type.Type, and add"
                                + " .returns(Type.of(YourClass.class))"
                                + " after that call. On pairs, add .returns(Type.of(YourKey.class),"
                                + " Type.of(YourValue.class))"
                        : " creates a " + declared.getTypeName() + ": make that a component of a record"
                                + (declared == Optional.class
                                        ? ", or use a method reference such as Order::email"
                                        : ", or turn the elements of a list into records with flatMap or"
                                                + " flatMapGroups")));
    }

    @Override
    public String name() {
        return "ERASED";
    }

    @Override
    public Type<Object> asKey() {
        return keyType;
    }

    @Override
    public void encode(Object value, ByteSink out) {
        if (isSorted && value instanceof Number) {
            if (sortedNumbers != null && sortedNumbers != value.getClass()) {
                throw RecordComparisons.sortsByClass(Number.class);
            }
            sortedNumbers = value.getClass();
        }
        codec.encode(value, out);
    }

    @Override
    public Decoder<Object> decoder() {
        return (bytes, offset, length) -> codec.decode(new FieldReader(bytes, offset, offset + length));
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        codec.writeColumns(bytes, offset, offset + length, new ColumnWriter(out));
    }
}
