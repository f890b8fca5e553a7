package dev.jangada.client.address;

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

/** Names the masters of a cluster, each once, and how the caller shows them who it is. */
public record MasterAddresses(List<HostPort> addresses, Security security) {
    /** The file of a profile that has the addresses. */
    public static final String FILE = "masters";

    public MasterAddresses {
        addresses = List.copyOf(new LinkedHashSet<>(addresses));
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no master is named: write host:port,host:port,...");
        }
    }

    /**
     * Reads the path of a profile, which is a directory with a certificate and the file {@value #FILE}; or {@code PROFILE@ADDRESSES}; or,
     * for a cluster without security, only the addresses: {@code host:port,host:port}.
     *
     * @throws IllegalArgumentException with a sentence that says what is wrong
     */
    public static MasterAddresses parse(String text) {
        if (isDirectory(text) || (text.contains("/") && !text.contains(":"))) {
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
            return Optional.empty(); // the caller says what to write instead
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

    /** In the shortest form that {@link #parse} reads. */
    @Override
    public String toString() {
        String list = addresses.stream().map(HostPort::toString).collect(Collectors.joining(","));
        return security.credentials()
                .flatMap(Credentials::directory)
                .map(profile -> profile + (listedIn(profile).equals(Optional.of(list)) ? "" : "@" + list))
                .orElse(list);
    }
}
