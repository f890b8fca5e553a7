package dev.jangada.engine.run;

import dev.jangada.api.internal.KeyBytes;

/**
 * Packs the body of a block: a key begins as the one before it does, and a value as its own key or as the value before, and what is the
 * same there is left out. Keys that are sorted share much, records often have their key in them, and each byte that is written and
 * read again costs more than this does. Owned by one thread.
 */
final class BlockCompressor {
    /** So many records tell whether a block is worth packing. */
    private static final int SAMPLE_RECORDS = 32;
    /** How many bytes a record has to save: about what packing and unpacking it costs. */
    private static final int MIN_SAVED = 24;

    private byte[] compressed = new byte[0];
    private int from;
    private int end;
    private int out;

    /** Where a body is packed, with room for the header of its block before it. */
    byte[] compressed() {
        return compressed;
    }

    /**
     * Packs the body of a block, which begins behind its header.
     *
     * @param bytes the block
     * @param length how long the block is with its header
     * @return how long the packed block is, with room for a header; 0 if packing does not pay
     */
    int compress(byte[] bytes, int length, int records) {
        if (records < 2 || length > Block.HEADER_BYTES + Block.TARGET_BYTES) {
            return 0;
        }
        if (compressed.length < Block.HEADER_BYTES + Block.TARGET_BYTES) {
            compressed = new byte[Block.HEADER_BYTES + Block.TARGET_BYTES];
        }
        from = Block.HEADER_BYTES;
        end = length;
        out = Block.HEADER_BYTES;
        int probed = Math.min(records, SAMPLE_RECORDS);
        boolean pays = add(bytes, probed) && from - out >= probed * MIN_SAVED && add(bytes, records - probed);
        return pays ? out : 0;
    }

    /** Packs the next records; returns false if they have become longer. */
    private boolean add(byte[] bytes, int records) {
        byte[] target = compressed;
        int at = from;
        int to = out;
        int key = 0;
        int keyLength = 0;
        int value = 0;
        int valueLength = 0;
        for (int i = 0; i < records; i++) {
            int nextKeyLength = Varint.read(bytes, at);
            at += Varint.size(nextKeyLength);
            int nextValueLength = Varint.read(bytes, at);
            at += Varint.size(nextValueLength);
            int nextValue = at + nextKeyLength;
            int sameKey = commonPrefix(bytes, at, nextKeyLength, key, keyLength);
            int sameAsKey = commonPrefix(bytes, nextValue, nextValueLength, at, nextKeyLength);
            int sameValue = commonPrefix(bytes, nextValue, nextValueLength, value, valueLength);
            int shared = Math.max(sameAsKey, sameValue);
            int rest = nextKeyLength - sameKey + nextValueLength - shared;
            if (to + 4 * Varint.MAX_BYTES + rest > Math.min(target.length, end)) {
                return false;
            }
            to = Varint.write(target, to, nextKeyLength);
            to = Varint.write(target, to, nextValueLength);
            to = Varint.write(target, to, sameKey);
            to = Varint.write(target, to, shared << 1 | (sameAsKey == shared ? 1 : 0));
            System.arraycopy(bytes, at + sameKey, target, to, nextKeyLength - sameKey);
            to += nextKeyLength - sameKey;
            System.arraycopy(bytes, nextValue + shared, target, to, nextValueLength - shared);
            to += nextValueLength - shared;
            key = at;
            keyLength = nextKeyLength;
            value = nextValue;
            valueLength = nextValueLength;
            at = nextValue + nextValueLength;
        }
        from = at;
        out = to;
        return true;
    }

    /** How many bytes two ranges begin with in common. */
    private static int commonPrefix(byte[] bytes, int a, int aLength, int b, int bLength) {
        int least = Math.min(aLength, bLength);
        int at = 0;
        while (at + Long.BYTES <= least) {
            long difference = KeyBytes.fullWord(bytes, a + at) ^ KeyBytes.fullWord(bytes, b + at);
            if (difference != 0) {
                return at + Long.numberOfLeadingZeros(difference) / Byte.SIZE;
            }
            at += Long.BYTES;
        }
        while (at < least && bytes[a + at] == bytes[b + at]) {
            at++;
        }
        return at;
    }

    /**
     * Unpacks a body.
     *
     * @param target takes it from its beginning
     * @param raw how long it is
     * @return whether the records have filled it, and nothing is left over
     * @throws IndexOutOfBoundsException when they are none that were packed
     */
    static boolean decompress(byte[] bytes, int start, int length, int records, byte[] target, int raw) {
        int at = start;
        int to = 0;
        int key = 0;
        int value = 0;
        for (int i = 0; i < records; i++) {
            int keyLength = Varint.read(bytes, at);
            at += Varint.size(keyLength);
            int valueLength = Varint.read(bytes, at);
            at += Varint.size(valueLength);
            int sameKey = Varint.read(bytes, at);
            at += Varint.size(sameKey);
            int shared = Varint.read(bytes, at);
            at += Varint.size(shared);
            to = Varint.write(target, to, keyLength);
            to = Varint.write(target, to, valueLength);
            System.arraycopy(target, key, target, to, sameKey);
            System.arraycopy(bytes, at, target, to + sameKey, keyLength - sameKey);
            at += keyLength - sameKey;
            key = to;
            to += keyLength;
            int sameValue = shared >>> 1;
            System.arraycopy(target, (shared & 1) == 0 ? value : key, target, to, sameValue);
            System.arraycopy(bytes, at, target, to + sameValue, valueLength - sameValue);
            at += valueLength - sameValue;
            value = to;
            to += valueLength;
        }
        return at == start + length && to == raw;
    }
}
