package dev.jangada.api.internal;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.Optional;

/**
 * The type of values whose class is generic or is not known when the job is defined. Each value is encoded together
 * with its class. All instances have the same encoding. Thread-safe.
 */
public final class ErasedType implements Type<Object> {
    private final java.lang.reflect.Type declared;
    private final String origin;
    private final ErasedCodec codec;
    private final ErasedType keyType;
    private final List<ClassLoader> loaders;

    /**
     * Creates the type.
     *
     * @param declared what is known about the class, such as {@code Optional<String>} or {@code Object}
     * @param loaders the class loaders in which records and enums are looked up
     * @param origin the source line that creates the values, for messages
     */
    public ErasedType(java.lang.reflect.Type declared, List<ClassLoader> loaders, String origin) {
        this(declared, loaders, origin, false, false);
    }

    private ErasedType(
            java.lang.reflect.Type declared, List<ClassLoader> loaders, String origin, boolean isKey, boolean isShown) {
        this.loaders = loaders;
        this.declared = declared;
        this.origin = origin;
        this.codec = new ErasedCodec(loaders, isKey, isShown, origin);
        this.keyType = isKey ? this : new ErasedType(declared, loaders, origin, true, false);
    }

    /**
     * Returns the type of keys that the job sees again. Keeping the form of a key slows a grouping down, so that is
     * done only if the declaration shows a decimal. Otherwise, the type refuses a decimal that would change.
     */
    public Type<Object> asStoredKey() {
        return keyType == this || declared.getTypeName().contains("java.math.BigDecimal")
                ? this
                : new ErasedType(declared, loaders, origin, true, true);
    }

    /** Makes the type refuse a record with an order of its own, when it encodes the first one. */
    void refuseOtherOrders() {
        codec.isSorted = true;
        keyType.codec.isSorted = true;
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

    /** Renders a value and counts its columns, like {@link EngineAccess#renderColumns}. */
    public int renderColumns(byte[] bytes, int offset, int length, ByteSink out) {
        ColumnWriter line = new ColumnWriter(out);
        codec.writeColumns(bytes, offset, offset + length, line);
        return line.columns();
    }
}
