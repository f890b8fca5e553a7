package dev.jangada.engine.task;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The location of the current record in the job's input. Readers implement this interface. */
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

    /** Returns whether the record has a location. The result of a grouping or a join has none. */
    default boolean hasLocation() {
        return true;
    }

    /** Returns the file name as the user wrote it, or null for a generated source. */
    @Nullable
    String fileOrNull();

    /** Returns the byte offset of the record, or its number in a generated source. */
    long offset();

    /** Returns whether {@link #offset()} can answer without reading the file from its start. */
    default boolean isOffsetKnown() {
        return true;
    }

    /** Describes {@link #offset()} in messages. */
    default String position() {
        return "byte offset " + offset();
    }

    /** Returns the line number, or 0 if it is unknown. */
    long lineNumber();

    /** Returns a description for messages if the record has no file position, such as an object of a named data set. */
    default Optional<String> object() {
        return Optional.empty();
    }
}
