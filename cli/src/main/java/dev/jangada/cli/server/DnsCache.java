package dev.jangada.cli.server;

import java.security.Security;

/**
 * Limits how long a server caches DNS results. By default, the JVM and gRPC each cache them for 30 seconds. A recreated
 * container gets a new address, and a master with a stale address cannot reach its peers.
 */
final class DnsCache {
    private static final String TTL = "networkaddress.cache.ttl";
    private static final String TTL_OF_FAILURES = "networkaddress.cache.negative.ttl";
    private static final String SECONDS = "1";

    private DnsCache() {}

    /** Sets the TTL to one second, unless the operator has set another. Call this before the first lookup. */
    static void shorten() {
        String ttl = System.getProperty(TTL, SECONDS); // read by gRPC
        System.setProperty(TTL, ttl);
        Security.setProperty(TTL, ttl); // read by the JVM
        Security.setProperty(TTL_OF_FAILURES, SECONDS);
    }
}
