package dev.jangada.security;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Says how the processes of a cluster and their callers know each other: by certificates; by a secret that never leaves one process,
 * in an embedded cluster; or not at all.
 *
 * @param secret empty unless it is by a secret
 */
public record Security(Optional<Credentials> credentials, String secret) {
    /** Nothing is encrypted, and whoever reaches a port may do everything. */
    public static final Security NONE = new Security(Optional.empty(), "");

    /** What a cluster without security says of itself. */
    public static final String NONE_WARNING =
            "This cluster runs with --security none: nothing is encrypted, and whoever reaches a port can run code on it.";

    private static final SecureRandom RANDOM = new SecureRandom();

    /** By certificates, over TLS. */
    public static Security of(Credentials credentials) {
        return new Security(Optional.of(credentials), "");
    }

    /** By a new secret, for a master and a worker on loopback in the caller's own process. Their other ports take no call. */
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
