package dev.jangada.engine.task;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Locates the current input record; implemented by readers. */
public interface RecordLocation {

    /** The location of a record that has none. */
    RecordLocation NONE = new RecordLocation() {
        @Override
        public boolean hasLocation() {
            return false;
        }

        @Override
        public @Nullable String fileOrNull() {
            return null;
        }

        @Override
        public long offset() {
            return 0;
        }

        @Override
        public long lineNumber() {
            return 0;
        }
    };

    /** Whether the record has a location in an input. The result of a grouping or a join has none. */
    default boolean hasLocation() {
        return true;
    }

    /** The file as the user knows it, or null in a generated source. */
    @Nullable
    String fileOrNull();

    /** The byte offset of the record; in a generated source, its number. */
    long offset();

    /** The number of the line, or 0 when it is not known. */
    long lineNumber();

    /** How messages name a record that is not from a file or a generated source, such as an object of a named data set. */
    default Optional<String> object() {
        return Optional.empty();
    }
}
