package dev.jangada.formats;

import static dev.jangada.formats.Signature.matches;

import java.util.Locale;
import java.util.Optional;

/** The supported compression formats, and their signatures. The engine does the decompression. */
public enum Compression {
    /** RFC 1952. */
    GZIP,
    /** The format of the {@code bzip2} program. */
    BZIP2,
    /** The format of the {@code xz} program. */
    XZ,
    /** Zstandard, RFC 8878. */
    ZSTD,
    /** The LZ4 frame format. */
    LZ4;

    /** The length of the longest signature. */
    public static final int SIGNATURE_BYTES = 10;

    /** Returns the compression whose signature is at the start of {@code bytes[from..to)}, if any. */
    public static Optional<Compression> detect(byte[] bytes, int from, int to) {
        for (Compression compression : values()) {
            if (compression.startsAt(bytes, from, to)) {
                return Optional.of(compression);
            }
        }
        return Optional.empty();
    }

    private boolean startsAt(byte[] bytes, int from, int to) {
        return switch (this) {
            // The method must be deflate and the reserved flags zero, unless the file is truncated before them.
            case GZIP ->
                matches(bytes, from, to, "\u001f\u008b")
                        && (from + 2 >= to || bytes[from + 2] == 8)
                        && (from + 3 >= to || (bytes[from + 3] & 0xe0) == 0);
            // The block size is followed by the marker of a block, or of the end of an empty stream.
            case BZIP2 ->
                matches(bytes, from, to, "BZh")
                        && (matches(bytes, from + 4, to, "1AY&SY") || matches(bytes, from + 4, to, "\u0017rE8P\u0090"));
            case XZ -> matches(bytes, from, to, "\u00fd7zXZ\0");
            // Files from pzstd start with a skippable frame.
            case ZSTD ->
                matches(bytes, from, to, "(\u00b5/\u00fd")
                        || (matches(bytes, from + 1, to, "*M\u0018") && (bytes[from] & 0xf0) == 0x50);
            case LZ4 -> matches(bytes, from, to, "\u0004\"M\u0018");
        };
    }

    /** Returns the name for messages, which is also the name of the command-line program. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
