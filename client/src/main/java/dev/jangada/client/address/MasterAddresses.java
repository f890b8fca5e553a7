package dev.jangada.client.address;

import dev.jangada.protocol.HostPort;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The API addresses of a cluster's masters, and the credentials for connecting to them. Immutable.
 *
 * @param addresses at least one address; duplicates are removed
 * @param security the client's credentials, or {@link Security#NONE}
 */
public record MasterAddresses(List<HostPort> addresses, Security security) {
    /** The name of the file in a profile directory that lists the addresses. */
    public static final String FILE = "masters";

    /**
     * Removes duplicate addresses.
     *
     * @throws IllegalArgumentException if there is no address
     */
    public MasterAddresses {
        addresses = List.copyOf(new LinkedHashSet<>(addresses));
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no master is named: write host:port,host:port,...");
        }
    }

    /**
     * Parses the value of {@code --masters} or {@code JANGADA_MASTERS}. A profile is a directory that contains a user's
     * certificate and the file {@value #FILE}.
     *
     * @param text the path of a profile, {@code PROFILE@host:port,...}, or {@code host:port,...} for a cluster without
     *     security
     * @return the addresses and credentials
     * @throws IllegalArgumentException if {@code text} is malformed or the profile cannot be read
     */
    public static MasterAddresses parse(String text) {
        if (isDirectory(text) || text.matches("([A-Za-z]:)?[^:]*[/\\\\][^:]*")) {
            Security profile = Security.of(Credentials.in(Path.of(text)));
            return new MasterAddresses(
                    list(listedIn(Path.of(text))
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "the profile " + text + " names no masters: write " + text + "@HOST:PORT,..."))),
                    profile);
        }
        int at = text.lastIndexOf('@');
        return new MasterAddresses(
                list(text.substring(at + 1)),
                at < 0 ? Security.NONE : Security.of(Credentials.in(Path.of(text.substring(0, at)))));
    }

    private static boolean isDirectory(String text) {
        return !text.isBlank() && new File(text).isDirectory();
    }

    private static Optional<String> listedIn(Path profile) {
        try {
            return Optional.of(Files.readString(profile.resolve(FILE)).strip());
        } catch (IOException e) {
            return Optional.empty(); // The caller reports the missing list.
        }
    }

    private static List<HostPort> list(String text) {
        List<HostPort> addresses = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            if (part.isBlank()) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a list of masters: write host:port,host:port,... without gaps");
            }
            addresses.add(HostPort.parse(part.strip()));
        }
        return addresses;
    }

    /** Returns the shortest text that {@link #parse} accepts for this value. */
    @Override
    public String toString() {
        String list = addresses.stream().map(HostPort::toString).collect(Collectors.joining(","));
        return security.credentials()
                .flatMap(Credentials::directory)
                .map(profile -> profile + (listedIn(profile).equals(Optional.of(list)) ? "" : "@" + list))
                .orElse(list);
    }
}
