package dev.jangada.api;

import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/**
 * Names a component of a record.
 *
 * @param name its name
 * @param getter takes it from a record, both as {@code Object}
 * @param coding how it is encoded
 */
record RecordField(String name, MethodHandle getter, FieldCoding coding) {

    /** The component of a record. */
    @Nullable
    Object of(Object record) {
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
     * @param kept what the accessor returns
     * @throws JobDefinitionException if the two have different encodings
     */
    void checkKept(@Nullable Object kept, Object record, Object given) {
        if (kept != given && !given.equals(kept)) {
            checkEncodedAlike(kept, record, given);
        }
    }

    private void checkEncodedAlike(@Nullable Object kept, Object record, Object given) {
        if (kept == null || !encoded(kept).equals(encoded(given))) {
            throw new JobDefinitionException("record " + record.getClass().getSimpleName() + " changes its component "
                    + name + " from " + PrintableText.quoted(given.toString()) + " to "
                    + PrintableText.quoted(String.valueOf(kept))
                    + " when it is decoded, which calls its constructor and accessors again: move the conversion into a static"
                    + " factory method");
        }
    }

    private Utf8 encoded(Object value) {
        ByteSink bytes = new ByteSink(32);
        coding.encode(value, bytes);
        return Utf8.wrap(bytes.bytes(), 0, bytes.length());
    }

    /** Appends the encoding of the component that was taken from a record. */
    void encode(@Nullable Object value, Object record, ByteSink out) {
        if (value == null) {
            throw new IllegalArgumentException("component " + name + " of " + record + " is null");
        }
        coding.encode(value, out);
    }
}
