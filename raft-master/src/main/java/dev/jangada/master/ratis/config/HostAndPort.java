package dev.jangada.master.ratis.config;

/** A parsed {@code host:port} address. An IPv6 host is written in brackets. */
public record HostAndPort(String host, int port) {
    /**
     * Parses an address.
     *
     * @throws IllegalArgumentException if it is malformed; the message is meant for the user
     */
    public static HostAndPort parse(String address) {
        int colon = address.lastIndexOf(':');
        if (colon > 0) {
            String host = address.substring(0, colon);
            String digits = address.substring(colon + 1);
            if (digits.matches("[0-9]{1,5}") && Integer.parseInt(digits) <= 65_535) {
                boolean bracketed = host.startsWith("[") && host.endsWith("]");
                return new HostAndPort(
                        bracketed ? host.substring(1, host.length() - 1) : host, Integer.parseInt(digits));
            }
        }
        throw new IllegalArgumentException(
                "'" + address + "' is not an address: use HOST:PORT, such as 127.0.0.1:7101");
    }
}
