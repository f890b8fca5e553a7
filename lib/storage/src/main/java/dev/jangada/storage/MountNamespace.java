package dev.jangada.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Identifies the mount namespace of this process. A sandbox has its own namespace but sees its worker's files, so it
 * reports the worker's namespace.
 */
public final class MountNamespace {
    /** The system property through which a worker passes its namespace to a sandboxed executor. */
    public static final String PROPERTY = "jangada.mounts";

    /** The system property that is true in an executor that sees only the paths of its own job. */
    public static final String CONFINED_PROPERTY = "jangada.confined";

    private MountNamespace() {}

    /** Returns a value that changes when a file system is mounted or unmounted. It is constant except on Linux. */
    public static int version() {
        try {
            return Arrays.hashCode(Files.readAllBytes(Path.of("/proc/self/mountinfo")));
        } catch (IOException e) {
            return 0;
        }
    }

    /** Returns the name of the namespace, or an empty string if the system has none. */
    public static String name() {
        try {
            return System.getProperty(
                    PROPERTY,
                    Files.readSymbolicLink(Path.of("/proc/self/ns/mnt")).toString());
        } catch (IOException | UnsupportedOperationException e) {
            return "";
        }
    }
}
