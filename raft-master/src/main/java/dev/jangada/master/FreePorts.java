package dev.jangada.master;

import dev.jangada.master.replication.Leadership.MasterAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Finds free ports on this machine. The ports are not reserved, so another process may take one first. */
public final class FreePorts {
    private static final int FIRST = 7_100;
    private static final int LAST = 31_000;
    private static final int BLOCK = 20;

    private FreePorts() {}

    /**
     * Returns {@code count} consecutive free loopback ports for servers that need the same ports after a restart.
     *
     * <p>The ports are below the ephemeral range, so an outgoing connection cannot take one while its server is down.
     * The search starts at a position derived from {@code directory}, so that clusters that start concurrently do not
     * compete.
     *
     * @throws IllegalStateException if no such range is free
     */
    public static List<Integer> find(int count, Path directory) {
        int step = Math.max(BLOCK, count);
        int blocks = (LAST - FIRST) / step;
        int start = Math.floorMod(directory.toString().hashCode(), blocks);
        for (int tried = 0; tried < blocks; tried++) {
            int first = FIRST + (start + tried) % blocks * step;
            if (areFree(first, count)) {
                return IntStream.range(first, first + count).boxed().toList();
            }
        }
        throw new IllegalStateException("no " + count + " consecutive ports between " + FIRST + " and " + LAST
                + " are free on 127.0.0.1: stop some of the processes that use them");
    }

    private static boolean areFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                probe.setReuseAddress(true);
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }

    /** Returns the master's addresses with each port 0 replaced by a free port. */
    static MasterAddress resolve(MasterConfiguration configuration) throws IOException {
        MasterAddress self = configuration.self();
        List<ServerSocket> taken = new ArrayList<>();
        try {
            return new MasterAddress(
                    self.id(),
                    resolve(self.raftAddress(), configuration, taken),
                    resolve(self.apiAddress(), configuration, taken),
                    self.httpAddress().isEmpty() ? "" : resolve(self.httpAddress(), configuration, taken));
        } finally {
            for (ServerSocket socket : taken) {
                socket.close();
            }
        }
    }

    private static String resolve(String address, MasterConfiguration configuration, List<ServerSocket> taken)
            throws IOException {
        if (!address.endsWith(":0")) {
            return address;
        }
        ServerSocket socket = new ServerSocket();
        taken.add(socket);
        socket.setReuseAddress(true);
        InetSocketAddress at = configuration.listenAt(address);
        socket.bind(new InetSocketAddress(at.getAddress(), 0));
        return address.substring(0, address.length() - 1) + socket.getLocalPort();
    }
}
