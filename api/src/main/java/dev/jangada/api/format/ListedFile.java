package dev.jangada.api.format;

/**
 * An input file that the framework has found, before it is opened.
 *
 * <p><b>Experimental:</b> this class may change in any release.
 *
 * @param name the path, based on the input as the user gave it
 * @param length the size in bytes, before decompression
 */
public record ListedFile(String name, long length) {}
