package dev.jangada.engine.user;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Locates the current input record; implemented by readers. */
public interface Place {

    /** The file as the user knows it, or null in a generated source. */
    @Nullable
    String fileOrNull();

    /** The byte offset of the record; in a generated source, its number. */
    long offset();

    /** The number of the line, or 0 when it is not known. */
    long lineNumber();

    /** The object of a named data set that the record is of, as messages show it. */
    default Optional<String> object() {
        return Optional.empty();
    }
}
