package dev.jangada.api.format;

import dev.jangada.api.annotation.Experimental;

/**
 * An input file that the framework has found, before it is opened.
 *
 * @param name the path, based on the input as the user gave it
 * @param length the size in bytes, before decompression
 * @param types the types that the job which wrote a CSV or JSON file has recorded in its manifest, or an empty string
 */
@Experimental
public record ListedFile(String name, long length, String types) {

    /**
     * Describes a file without recorded types.
     *
     * @param name the path
     * @param length the size in bytes
     */
    public ListedFile(String name, long length) {
        this(name, length, "");
    }
}
