package dev.jangada.worker;

import dev.jangada.security.Security;
import java.util.List;

/**
 * The settings of the port that serves map outputs to other workers.
 *
 * @param host the address that the port is bound to; if empty, the address that leads to the masters, or all addresses
 *     if {@code advertisedHost} is set
 * @param port the port; 0 for any; {@link #AUTOMATIC_PORT} for {@link #DEFAULT_PORT}, or for any on a loopback address
 * @param advertisedHost the name under which other workers find it; if empty, {@code host}, or the address that leads
 *     to the masters if {@code host} stands for all addresses
 * @param security how the worker knows those who come here, and shows itself to them and to the masters
 */
public record DataPortSettings(String host, int port, String advertisedHost, Security security) {
    /** The port of a worker that other hosts can reach, unless another one is configured. */
    public static final int DEFAULT_PORT = 7200;

    /** Stands for a port that is not configured. */
    public static final int AUTOMATIC_PORT = -1;

    /** Any port, for workers of this machine alone. */
    public static DataPortSettings ofLoopback() {
        return new DataPortSettings("127.0.0.1", 0, "", Security.NONE);
    }

    /** What is wrong, a sentence each; empty if nothing. {@link DataPortAddress} checks the hosts. */
    List<String> problems() {
        return port < AUTOMATIC_PORT || port > WorkerConfiguration.HIGHEST_PORT
                ? List.of("A port is a number from 0 (any) to " + WorkerConfiguration.HIGHEST_PORT + ", not " + port
                        + ".")
                : List.of();
    }
}
