package dev.jangada.chaos.cluster;

import dev.jangada.chaos.proxy.Link;
import dev.jangada.chaos.proxy.Proxies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the node at the other end of a loopback connection by reading {@code /proc}. This works on Linux, for processes
 * of the same user. Any other caller is reported as {@link Link#CLIENT}. Thread-safe.
 */
final class SocketOwners implements Proxies.Callers {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int INODE = 9;

    /** Supplies the current process id of each node. These processes and their descendants are searched. */
    private final Supplier<Map<String, Long>> processes;

    SocketOwners(Supplier<Map<String, Long>> processes) {
        this.processes = processes;
    }

    @Override
    public String name(int callerPort, int proxyPort) {
        Set<String> sockets = sockets(callerPort, proxyPort);
        return sockets.isEmpty() ? Link.CLIENT : owner(sockets).orElse(Link.CLIENT);
    }

    /**
     * Returns all open sockets with the given ports. There can be several, because a proxy and its node listen on the
     * same port of different addresses. A closed connection stays in the table for a minute, with the inode 0.
     */
    private static Set<String> sockets(int callerPort, int proxyPort) {
        String local = ":%04X".formatted(callerPort);
        String remote = ":%04X".formatted(proxyPort);
        Set<String> sockets = new HashSet<>();
        for (Path table : TABLES) {
            try (Stream<String> lines = Files.lines(table)) {
                lines.filter(line -> line.contains(local))
                        .map(line -> line.strip().split("\\s+"))
                        .filter(row -> row.length > INODE && row[LOCAL].endsWith(local) && row[REMOTE].endsWith(remote))
                        .filter(row -> !row[INODE].equals("0"))
                        .forEach(row -> sockets.add("socket:[" + row[INODE] + "]"));
            } catch (IOException | UncheckedIOException e) {
                // This system has no such table.
            }
        }
        return sockets;
    }

    /**
     * Checks the nodes and this process first, because listing descendants requires reading every process on the
     * machine.
     */
    private Optional<String> owner(Set<String> sockets) {
        Map<String, Long> nodes = processes.get();
        Optional<String> node = first(nodes, pid -> holds(pid, sockets));
        if (node.isPresent() || holds(ProcessHandle.current().pid(), sockets)) {
            return node;
        }
        return first(
                nodes,
                pid -> ProcessHandle.of(pid)
                        .map(process -> process.descendants().anyMatch(child -> holds(child.pid(), sockets)))
                        .orElse(false));
    }

    private static Optional<String> first(Map<String, Long> nodes, LongPredicate predicate) {
        return nodes.entrySet().stream()
                .filter(node -> predicate.test(node.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean holds(long pid, Set<String> sockets) {
        try (Stream<Path> files = Files.list(Path.of("/proc", String.valueOf(pid), "fd"))) {
            return files.anyMatch(file -> leadsTo(file, sockets));
        } catch (IOException | UncheckedIOException e) {
            return false; // The process has exited or belongs to another user.
        }
    }

    private static boolean leadsTo(Path file, Set<String> sockets) {
        try {
            return sockets.contains(Files.readSymbolicLink(file).toString());
        } catch (IOException e) {
            return false; // The descriptor was closed in the meantime.
        }
    }
}
