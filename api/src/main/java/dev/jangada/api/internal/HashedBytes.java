package dev.jangada.api.internal;

import dev.jangada.api.text.Utf8;

/** A key of a hash table. {@link Utf8#hashCode} must equal the hash of a string, so it is slow, most of all for binary data. */
@SuppressWarnings("EqualsHashCode") // The generated equals compares the bytes.
public record HashedBytes(Utf8 bytes) {
    @Override
    public int hashCode() {
        return (int) KeyBytes.hash(bytes.bytes(), bytes.offset(), bytes.length());
    }
}
