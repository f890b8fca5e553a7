package dev.jangada.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Names what is mounted for this process. A sandbox has a namespace of its own with the files of its worker, and is told that one's name. */
public final class MountNamespace {
    /** The system property by which it is told. */
    public static final String PROPERTY = "jangada.mounts";

    private MountNamespace() {}

    /** Empty where the system does not say. */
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
