package dev.jangada.chaos.docker;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/**
 * Lets this JVM resolve the host names of containers. Masters redirect clients by these names, but Docker's DNS server
 * answers only inside its networks, and addresses change. The JVM therefore uses a hosts file
 * ({@code jdk.net.hosts.file}), which it reads on every lookup.
 */
final class HostsFile {
    private static final String PROPERTY = "jdk.net.hosts.file";

    /** The hosts file, which need not exist yet. */
    private final Path file;

    HostsFile(Path file) {
        this.file = file;
    }

    /** Returns the hosts file with which this JVM was started. */
    static HostsFile ofThisProcess() throws UnknownHostException {
        String name = System.getProperty(PROPERTY, "");
        if (name.isEmpty()) {
            throw new UnknownHostException(
                    "this JVM cannot resolve container names: start it with docker/chaos-test, which sets " + PROPERTY);
        }
        return new HostsFile(Path.of(name));
    }

    /** Atomically replaces the file. Names without an address are omitted. */
    void write(Map<String, String> addresses) throws IOException {
        StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
        addresses.forEach((name, address) -> {
            if (!address.isEmpty()) {
                text.append(address).append(' ').append(name).append('\n');
            }
        });
        Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(next, text);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
