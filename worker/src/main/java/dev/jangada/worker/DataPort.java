package dev.jangada.worker;

import dev.jangada.security.Security;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * Serves map outputs to other workers.
 *
 * @param host the address that the port is bound to
 * @param port the port; 0 for any
 * @param advertisedHost the name under which other workers find it; empty for {@code host}
 * @param security how the worker knows those who come here, and shows itself to them and to the masters
 */
public record DataPort(String host, int port, String advertisedHost, Security security) {

    /** Any port, for workers of this machine alone. */
    public static DataPort ofLoopback() {
        return new DataPort("127.0.0.1", 0, "", Security.NONE);
    }

    /** The name under which other workers find it. */
    public String reachableHost() {
        return advertisedHost.isEmpty() ? host : advertisedHost;
    }

    InetSocketAddress address() {
        return new InetSocketAddress(host, port);
    }

    /** What is wrong, a sentence each; empty if nothing. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (port < 0 || port > WorkerConfiguration.HIGHEST_PORT) {
            problems.add(
                    "A port is a number from 0 (any) to " + WorkerConfiguration.HIGHEST_PORT + ", not " + port + ".");
        }
        try {
            InetAddress address = InetAddress.getByName(host);

            if (address.isAnyLocalAddress() && advertisedHost.isEmpty()) {
                problems.add("The worker listens on every address (" + host
                        + "): say under which host name others find it.");
            }
        } catch (UnknownHostException e) {
            problems.add("The host " + host + " to listen on is not known: give an address of this machine.");
        }
        return problems;
    }
}
