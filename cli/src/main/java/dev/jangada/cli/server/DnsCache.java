package dev.jangada.cli.server;

import java.security.Security;

/**
 * Bounds the time for which a server caches the address of a host name: the JVM and gRPC, each with a memory of its
 * own, do so for 30 s. Containers get other addresses when they are started anew, and a master that keeps to the old
 * ones finds nobody.
 */
final class DnsCache {
    private static final String TTL = "networkaddress.cache.ttl";
    private static final String TTL_OF_FAILURES = "networkaddress.cache.negative.ttl";
    private static final String SECONDS = "1";

    private DnsCache() {}

    /** Shortens it to a second, unless the operator has said otherwise; must come before the first lookup. */
    static void shorten() {
        String ttl = System.getProperty(TTL, SECONDS); // what gRPC reads
        System.setProperty(TTL, ttl);
        Security.setProperty(TTL, ttl); // what the JVM reads
        Security.setProperty(TTL_OF_FAILURES, SECONDS);
    }
}
