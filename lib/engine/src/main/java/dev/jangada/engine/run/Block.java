package dev.jangada.engine.run;

/**
 * The layout of a block in a run file. See {@code docs/internals/formats/run-file.md}.
 *
 * <p>The 24-byte header holds the magic number, the codec (0: none, 1: {@linkplain BlockCompressor prefix
 * compression}), the flags (bit 0: last block of its piece), the low 16 bits of the number of its piece in the file,
 * the stored length, the raw length, the record count, and the CRC32C of the first 20 bytes and the body. Each record
 * in the body has a key length and a value length as varints, then the key and the value.
 */
final class Block {

    static final int MAGIC = 0x4a47_4231; // "JGB1"
    static final int HEADER_BYTES = 24;
    static final int FLAGS_OFFSET = 5;
    static final int PIECE_OFFSET = 6;
    static final int LENGTH_OFFSET = 8;
    static final int RAW_LENGTH_OFFSET = 12;
    static final int RECORDS_OFFSET = 16;
    static final int CRC_OFFSET = 20;
    static final byte CODEC_NONE = 0;
    static final byte CODEC_PREFIX = 1;
    static final byte FLAG_LAST = 1;
    /** A block is closed before it exceeds this size. A larger record gets its own block. */
    static final int TARGET_BYTES = 256 << 10;
    /** Maximum size of one read or write. The JDK caches a direct buffer of that size for each thread. */
    static final int CHUNK_BYTES = 1 << 20;
    /** Maximum size of a record including its lengths. A block with its header must fit into an array. */
    static final int MAX_BODY_BYTES = Integer.MAX_VALUE - 1024;

    private Block() {}
}
