package dev.jangada.formats;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import java.util.Map;

/**
 * Reads the rows of a file in any known format as JSON objects, for previews. {@code jangada-tables} registers an
 * implementation with {@link java.util.ServiceLoader}.
 */
public interface RowView {
    /** Returns the format. Each record is one JSON object in UTF-8. */
    ReadFormat<Utf8> format();

    /** Returns the names of the types by their columns, given the result of the format's survey. */
    Map<String, String> types(String survey);
}
