package dev.jangada.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Formats host names for messages about paths. Thread-safe. */
public final class HostName {
    private static final Path HOST = Path.of("/proc/sys/kernel/hostname");

    private HostName() {}

    /** Returns the name of this host. On Linux it avoids a DNS lookup, which could take seconds. */
    public static String local() {
        try {
            return Files.readString(HOST).strip();
        } catch (IOException notLinux) {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException e) {
                return "unknown-host";
            }
        }
    }

    /**
     * Returns a text such as {@code worker w1 on host alpha}. {@code machine} is a host id, which starts with the host
     * name.
     */
    public static String ofWorker(String worker, String machine) {
        int end = machine.indexOf('/');
        return "worker " + worker + " on host " + (end < 0 ? machine : machine.substring(0, end));
    }
}
