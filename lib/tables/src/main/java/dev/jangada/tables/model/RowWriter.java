package dev.jangada.tables.model;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.internal.text.PrintableText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the rows of one file. Owned by one thread. */
public interface RowWriter extends WriteFormat.Writer<Object> {

    /**
     * Returns the exception for a value that cannot be stored. Its cause is an {@link UnwritableValueException}.
     *
     * @param cause has a message without a subject
     */
    static FormatException unwritable(String column, Object value, IllegalArgumentException cause) {
        Object shown = value instanceof Optional<?> optional && optional.isPresent() ? optional.get() : value;
        String problem =
                "column " + PrintableText.quoted(column) + " " + cause.getMessage() + ": " + TextValues.quote(shown);
        return new FormatException("cannot write the output: " + problem, new UnwritableValueException(problem, cause));
    }

    /** Returns the content of a value of a shape, or null if it is an empty {@code Optional}. */
    static @Nullable Object present(Shape shape, Object value) {
        return shape.isOptional() ? ((Optional<?>) value).orElse(null) : value;
    }
}
