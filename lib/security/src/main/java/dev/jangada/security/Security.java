package dev.jangada.security;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The way in which a cluster's processes and callers authenticate each other: with certificates, with an in-process
 * secret (for an embedded cluster), or not at all.
 *
 * @param credentials present only if certificates are used
 * @param secret empty unless a secret is used
 */
public record Security(Optional<Credentials> credentials, String secret) {
    /** No encryption and no authentication. Anyone who can reach a port has full access. */
    public static final Security NONE = new Security(Optional.empty(), "");

    /** The warning that a cluster without security shows. */
    public static final String NONE_WARNING = "This cluster runs with --security none: nothing is encrypted, and "
            + "anyone who can reach a port can run code on it.";

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Returns the mode that uses certificates and TLS. */
    public static Security of(Credentials credentials) {
        return new Security(Optional.of(credentials), "");
    }

    /**
     * Returns a mode with a new random secret, for a master and a worker inside the caller's process. They listen on
     * loopback, and their Raft and data ports refuse all calls.
     */
    public static Security withinProcess() {
        byte[] secret = new byte[16];
        RANDOM.nextBytes(secret);
        return new Security(Optional.empty(), HexFormat.of().formatHex(secret));
    }

    @Override
    public String toString() {
        return credentials.isPresent() ? "certificates" : secret.isEmpty() ? "none" : "within this process";
    }
}
