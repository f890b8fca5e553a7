package dev.jangada.tables.model;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import java.io.IOException;
import java.util.Map;

/** Reads the files of one table format. Implementations are immutable. */
public interface FileFormat {

    /** Returns the name and the options of the format. */
    String id();

    /** Returns whether a file can be read from several positions. */
    boolean canSplit(InputRange file) throws IOException;

    /** Returns whether a file of this name is read from start to end. */
    default boolean readsSequentially(String fileName) {
        return true;
    }

    /** Returns whether a file of this name and without any bytes is a table without rows, and not a truncated file. */
    default boolean allowsEmpty(String fileName) {
        return true;
    }

    /** Returns whether each line of a file can be read without the others. */
    default boolean hasIndependentLines() {
        return false;
    }

    /** Returns the metadata of a file that stays true in a copy with the same columns and some of the rows. */
    default Map<String, String> metadata(InputRange file) throws IOException {
        return Map.of();
    }

    /** Opens a reader. */
    RowReader open(Scan scan) throws IOException;

    /** Returns a shape that reads all columns of a file into arrays. For text, it does not say what the text means. */
    Shape.Struct describe(InputRange file) throws IOException;

    /** Refuses a file without any bytes, unless this format {@linkplain #allowsEmpty allows} it. */
    default void checkLength(ListedFile file) throws FormatException {
        if (file.length() == 0 && !allowsEmpty(file.name())) {
            throw new FormatException("file " + file.name() + " is empty, so it is truncated or is still being"
                    + " written: restore it, or remove it from the input");
        }
    }
}
