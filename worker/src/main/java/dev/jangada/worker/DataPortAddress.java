package dev.jangada.worker;

import dev.jangada.worker.local.WorkerStartException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The address of a worker's data port, with defaults applied.
 *
 * @param bind the address that the worker listens on; port 0 lets the system choose
 * @param advertisedHost the host name or address that other workers connect to
 */
record DataPortAddress(InetSocketAddress bind, String advertisedHost) {
    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|.*:.*|localhost");

    /**
     * Chooses the values that {@code settings} leave unset.
     *
     * @param masters the masters' addresses, as host:port
     * @throws WorkerStartException if no address can be chosen, or other hosts cannot use the configured one
     */
    static DataPortAddress choose(DataPortSettings settings, List<String> masters, HostNetwork network)
            throws WorkerStartException {
        List<InetAddress> resolved = masters.stream()
                .flatMap(master -> network.resolve(master.substring(0, master.lastIndexOf(':'))).stream())
                .toList();
        InetAddress listen = listenAddress(settings, masters, resolved, network);
        String advertised = settings.advertisedHost();
        if (advertised.isEmpty()) {
            boolean isNamed = !settings.host().isEmpty() && !listen.isAnyLocalAddress();
            advertised = isNamed
                    ? settings.host()
                    : (listen.isAnyLocalAddress() ? route(masters, resolved, network) : listen).getHostAddress();
        }
        int port = settings.port();
        if (port == DataPortSettings.AUTOMATIC_PORT) {
            // Workers on loopback need no firewall rule, and several of them share the address.
            port = listen.isLoopbackAddress() ? 0 : DataPortSettings.DEFAULT_PORT;
        }
        DataPortAddress address = new DataPortAddress(new InetSocketAddress(listen, port), advertised);
        Optional<String> problem = address.problem(resolved, network);
        if (problem.isPresent()) {
            throw new WorkerStartException(problem.get());
        }
        return address;
    }

    private static InetAddress listenAddress(
            DataPortSettings settings, List<String> masters, List<InetAddress> resolved, HostNetwork network)
            throws WorkerStartException {
        if (!settings.host().isEmpty()) {
            return network.resolve(settings.host())
                    .orElseThrow(() -> new WorkerStartException("The host " + settings.host()
                            + " to listen on is not known: give an address of this machine."));
        }
        if (settings.advertisedHost().isEmpty()) {
            return route(masters, resolved, network);
        }
        // The advertised name may lead to any interface, for example through address translation.
        return literal(settings.advertisedHost(), network)
                .filter(InetAddress::isLoopbackAddress)
                .orElseGet(() -> new InetSocketAddress(0).getAddress());
    }

    /** Returns the local address of the route to the masters. Prefers a master on another host. */
    private static InetAddress route(List<String> masters, List<InetAddress> resolved, HostNetwork network)
            throws WorkerStartException {
        return resolved.stream()
                .sorted(Comparator.comparing(network::isLocal).thenComparing(InetAddress::isLoopbackAddress))
                .flatMap(master -> network.sourceFor(master).stream())
                .findFirst()
                .orElseThrow(() -> new WorkerStartException("The worker cannot choose its address, because "
                        + (resolved.isEmpty() ? "DNS resolves none of" : "this host has no route to")
                        + " the masters " + String.join(", ", masters)
                        + ". Check --masters and the network, or set --listen-host."));
    }

    /**
     * Parses an address literal. Ignores host names, because many systems resolve their own name to loopback while
     * other hosts resolve it correctly.
     */
    private static Optional<InetAddress> literal(String host, HostNetwork network) {
        return LITERAL.matcher(host).matches() ? network.resolve(host) : Optional.empty();
    }

    private Optional<String> problem(List<InetAddress> masters, HostNetwork network) {
        Optional<InetAddress> advertised = literal(advertisedHost, network);
        if (advertised.filter(InetAddress::isAnyLocalAddress).isPresent()) {
            return Optional.of("Other workers cannot connect to " + advertisedHost
                    + ". Leave out --advertised-host, or set it to an address of this host.");
        }
        if (!masters.isEmpty() && network.resolve(advertisedHost).isEmpty()) {
            return Optional.of("The name " + advertisedHost
                    + " does not resolve. Leave out --advertised-host, or set it to an address of this host.");
        }
        Optional<String> remote = masters.stream()
                .filter(master -> !network.isLocal(master))
                .findFirst()
                .map(master -> ", but the master at " + master.getHostAddress() + " is on another host. ");
        if (bind.getAddress().isLoopbackAddress()) {
            return remote.map(master -> "The worker would listen on the loopback address "
                    + bind.getAddress().getHostAddress() + master
                    + "Leave out --listen-host and --advertised-host, or set them to an address that other"
                    + " hosts can reach.");
        }
        if (advertised.filter(InetAddress::isLoopbackAddress).isPresent()) {
            return remote.map(master -> "The worker would advertise the loopback address " + advertisedHost + master
                    + "Leave out --advertised-host, or set it to an address that other hosts can reach.");
        }
        return Optional.empty();
    }

    /** Returns whether only this host can use the address. */
    boolean isLoopback(HostNetwork network) {
        return bind.getAddress().isLoopbackAddress()
                || literal(advertisedHost, network)
                        .filter(InetAddress::isLoopbackAddress)
                        .isPresent();
    }

    /** Returns the advertised host with {@code port}, as host:port. */
    String advertised(int port) {
        boolean needsBrackets = advertisedHost.contains(":") && !advertisedHost.startsWith("[");
        return (needsBrackets ? "[" + advertisedHost + "]" : advertisedHost) + ":" + port;
    }
}
