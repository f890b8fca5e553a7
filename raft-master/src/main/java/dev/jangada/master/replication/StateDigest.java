package dev.jangada.master.replication;

import java.util.HexFormat;

/**
 * A digest for comparing the states of two masters.
 *
 * @param index the last applied log index
 * @param hash the hash of the state at that index, which is equal on all masters
 */
public record StateDigest(long index, long hash) {
    /** Returns the hash in hexadecimal. */
    public String hex() {
        return HexFormat.of().toHexDigits(hash);
    }
}
