package dev.jangada.worker.local;

import dev.jangada.storage.HostName;
import dev.jangada.storage.MountNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Names the machine, or rather the view of its files: processes with the same name see the same files. */
public final class HostId {

    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

    private HostId() {}

    /**
     * The name. On Linux it is made of the host, the boot, the mount namespace (so that containers differ) and the root
     * directory (so that a chroot differs). Elsewhere it is the host's name; a fetcher checks the holder's marker before
     * it trusts that.
     */
    public static String name() {
        StringBuilder name = new StringBuilder(HostName.local());
        try {
            name.append('/').append(Files.readString(BOOT).strip());
            name.append('/').append(MountNamespace.name());
            name.append('/').append(Files.getAttribute(Path.of("/"), "unix:ino"));
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            name.append("/?"); // not Linux, or /proc is hidden
        }
        return name.toString();
    }
}
