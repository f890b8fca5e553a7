package dev.jangada.worker;

import dev.jangada.security.Security;
import java.util.List;

/**
 * The settings of the port that serves map outputs to other workers.
 *
 * @param host the address to bind; if empty, the address of the route to the masters, or all addresses if
 *     {@code advertisedHost} is set
 * @param port the port, or 0 for any free port; {@link #AUTOMATIC_PORT} means {@link #DEFAULT_PORT}, or any free port
 *     on a loopback address
 * @param advertisedHost the name that other workers connect to; if empty, {@code host}, or the address of the route to
 *     the masters if {@code host} is a wildcard
 * @param security the credentials with which the worker authenticates itself and its peers, including the masters
 */
public record DataPortSettings(String host, int port, String advertisedHost, Security security) {
    /** The default port of a worker that other hosts can reach. */
    public static final int DEFAULT_PORT = 7200;

    /** Means that no port is configured. */
    public static final int AUTOMATIC_PORT = -1;

    private static final int NO_PORT = Integer.MIN_VALUE;

    /** Returns settings for any free loopback port, which only workers on this machine can reach. */
    public static DataPortSettings ofLoopback() {
        return new DataPortSettings("127.0.0.1", 0, "", Security.NONE);
    }

    /** Returns the settings of a worker that is alone in its cluster, and therefore opens no port. */
    public static DataPortSettings none(Security security) {
        return new DataPortSettings("127.0.0.1", NO_PORT, "", security);
    }

    boolean hasPort() {
        return port != NO_PORT;
    }

    /** Returns one message per invalid setting. {@link DataPortAddress} checks the hosts. */
    List<String> problems() {
        return hasPort() && (port < AUTOMATIC_PORT || port > WorkerConfiguration.HIGHEST_PORT)
                ? List.of("A port is a number from 0 (any) to " + WorkerConfiguration.HIGHEST_PORT + ", not " + port
                        + ".")
                : List.of();
    }
}
