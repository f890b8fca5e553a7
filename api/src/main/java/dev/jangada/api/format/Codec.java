package dev.jangada.api.format;

/** A compression method for output files, which the user selects with {@code --compress}. */
public enum Codec {
    /** Deflate (RFC 1951). Every tool reads it. */
    GZIP,
    /** Zstandard (RFC 8878), which is several times faster and compresses as well. */
    ZSTD
}
