package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The name, accessor and codec of one record component.
 *
 * @param name the name of the component
 * @param getter the accessor, which takes an {@code Object}, and returns a primitive component without a box
 * @param codec encodes the component
 */
record RecordField(String name, MethodHandle getter, FieldCodec codec) {

    /** Returns the kind of this component if generated code needs no codec for it. */
    Optional<DirectField> direct() {
        return codec.direct()
                .filter(kind -> kind.type() == getter.type().returnType())
                .filter(kind -> kind.type().isPrimitive() || codec instanceof NullableCodec);
    }

    /** Returns this component of a record. */
    @Nullable
    Object get(Object record) {
        try {
            return (Object) getter.invoke(record);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException("component " + name + " cannot be read: " + e, e);
        }
    }

    /**
     * Checks that a decoded record returns the component that was passed to its constructor. The number of times that a
     * record is decoded depends on the plan. A constructor or accessor that changes the value would therefore make the
     * result depend on the plan too.
     *
     * @param actual the value that the accessor returns
     * @throws JobDefinitionException if the two values have different encodings
     */
    void checkUnchanged(@Nullable Object actual, Object record, @Nullable Object given) {
        if (actual != given && (given == null || !given.equals(actual))) {
            checkSameEncoding(actual, record, given);
        }
    }

    void checkUnchanged(long actual, Object record, long given) {
        if (actual != given) {
            checkUnchanged((Object) actual, record, (Object) given);
        }
    }

    void checkUnchanged(int actual, Object record, int given) {
        if (actual != given) {
            checkUnchanged((Object) actual, record, (Object) given);
        }
    }

    void checkUnchanged(double actual, Object record, double given) {
        if (Double.doubleToRawLongBits(actual) != Double.doubleToRawLongBits(given)) {
            checkUnchanged((Object) actual, record, (Object) given);
        }
    }

    private void checkSameEncoding(@Nullable Object actual, Object record, @Nullable Object given) {
        if (actual == null || given == null || !encoded(actual).equals(encoded(given))) {
            throw new JobDefinitionException("record " + record.getClass().getSimpleName() + " changes its component "
                    + name + " from " + PrintableText.quoted(String.valueOf(given)) + " to "
                    + PrintableText.quoted(String.valueOf(actual))
                    + " when it is decoded, which calls its constructor and accessors again: move the conversion"
                    + " into a static"
                    + " factory method");
        }
    }

    private Utf8 encoded(Object value) {
        ByteSink bytes = new ByteSink(32);
        codec.encode(value, bytes);
        return Utf8.wrap(bytes.bytes(), 0, bytes.length());
    }

    /** Appends the encoding of a component; {@code record} is used only in the error message. */
    @SuppressWarnings("NullAway") // These two codecs accept null.
    void encode(@Nullable Object value, Object record, ByteSink out) {
        if (value == null && !(codec instanceof NullableCodec) && !(codec instanceof OptionalCodec)) {
            throw new IllegalArgumentException("component " + name + " of " + record + " is null");
        }
        codec.encode(value, out);
    }
}
