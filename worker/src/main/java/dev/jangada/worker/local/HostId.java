package dev.jangada.worker.local;

import dev.jangada.storage.HostName;
import dev.jangada.storage.MountNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies a host's view of the file system. Processes with the same host id see the same files. */
public final class HostId {

    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

    private HostId() {}

    /**
     * Returns the host id. On Linux it combines the host name, the boot id, the mount namespace (to distinguish
     * containers) and the root inode (to distinguish chroots). Elsewhere it is based on the host name alone, so a
     * reader also checks the other worker's marker file.
     */
    public static String name() {
        StringBuilder name = new StringBuilder(HostName.local());
        try {
            name.append('/').append(Files.readString(BOOT).strip());
            name.append('/').append(MountNamespace.name());
            name.append('/').append(Files.getAttribute(Path.of("/"), "unix:ino"));
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            name.append("/?"); // Not Linux, or /proc is hidden.
        }
        return name.toString();
    }
}
