package dev.jangada.protocol;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * An unresolved network address. Immutable.
 *
 * @param host a host name or IP address; an IPv6 address has no brackets
 * @param port the port, from 1 to 65535, or 0 in an address to listen on
 */
public record HostPort(String host, int port) {

    /**
     * Validates the address.
     *
     * @throws IllegalArgumentException if the host or port is malformed
     */
    public HostPort {
        if (host.isEmpty() || host.chars().anyMatch(c -> c <= ' ' || c == '/' || c == ',')) {
            throw new IllegalArgumentException("'" + host + "' is not a host name");
        }
        if (port < 0 || port > 65_535) {
            throw notAPort(port);
        }
    }

    private static IllegalArgumentException notAPort(int number) {
        return new IllegalArgumentException(number + " is not a port: ports are 1 to 65535");
    }

    /**
     * Parses an address to connect to.
     *
     * @param text {@code host:port} or {@code [ipv6]:port}
     * @return the address
     * @throws IllegalArgumentException if {@code text} is malformed
     */
    public static HostPort parse(String text) {
        HostPort address = parseListening(text);
        if (address.port == 0) {
            throw notAPort(0);
        }
        return address;
    }

    /** Like {@link #parse}, but also accepts the port 0, with which a server asks for any free port. */
    public static HostPort parseListening(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("'" + text + "' has no port: write host:port, such as 127.0.0.1:7101");
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw new IllegalArgumentException(
                    "'" + text + "' has several colons: write host:port, or [address]:port for IPv6");
        }
        String number = text.substring(colon + 1);
        if (number.isEmpty() || number.length() > 5 || !number.chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw new IllegalArgumentException(
                    "'" + text + "' has '" + number + "' for a port: write host:port, such as 127.0.0.1:7101");
        }
        return new HostPort(host, Integer.parseInt(number));
    }

    /**
     * Parses an address that may be missing or malformed.
     *
     * @param text {@code host:port} or {@code [ipv6]:port}
     * @return the address, or empty if {@code text} is not valid
     */
    public static Optional<HostPort> find(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the gRPC target that resolves an address through DNS. The scheme keeps a host named like another
     * resolver from being taken for it, and the path of a URI cannot hold the brackets of IPv6 as they are.
     *
     * @param address {@code host:port} or {@code [ipv6]:port}
     */
    public static String target(String address) {
        try {
            return new URI("dns", "", "/" + address, null).toString();
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("'" + address + "' is not an address", e);
        }
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
