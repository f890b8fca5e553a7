package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/**
 * Names a component of a record.
 *
 * @param name its name
 * @param getter takes it from a record, both as {@code Object}
 * @param codec how it is encoded
 */
record RecordField(String name, MethodHandle getter, FieldCodec codec) {

    /** The component of a record. */
    @Nullable
    Object get(Object record) {
        try {
            return getter.invoke(record);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException("component " + name + " cannot be read: " + e, e);
        }
    }

    /**
     * Checks that a record that was just decoded has the component that its constructor was given. Records are decoded a number of
     * times that depends on the plan, so a constructor or accessor that changed them would make the result depend on it too.
     *
     * @param actual what the accessor returns
     * @throws JobDefinitionException if the two have different encodings
     */
    void checkUnchanged(@Nullable Object actual, Object record, Object given) {
        if (actual != given && !given.equals(actual)) {
            checkSameEncoding(actual, record, given);
        }
    }

    private void checkSameEncoding(@Nullable Object actual, Object record, Object given) {
        if (actual == null || !encoded(actual).equals(encoded(given))) {
            throw new JobDefinitionException("record " + record.getClass().getSimpleName() + " changes its component "
                    + name + " from " + PrintableText.quoted(given.toString()) + " to "
                    + PrintableText.quoted(String.valueOf(actual))
                    + " when it is decoded, which calls its constructor and accessors again: move the conversion into a static"
                    + " factory method");
        }
    }

    private Utf8 encoded(Object value) {
        ByteSink bytes = new ByteSink(32);
        codec.encode(value, bytes);
        return Utf8.wrap(bytes.bytes(), 0, bytes.length());
    }

    /** Appends the encoding of the component that was taken from a record. */
    void encode(@Nullable Object value, Object record, ByteSink out) {
        if (value == null) {
            throw new IllegalArgumentException("component " + name + " of " + record + " is null");
        }
        codec.encode(value, out);
    }
}
