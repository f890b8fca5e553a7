package dev.jangada.integration.compatibility;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.type.Type;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Holds each map task of {@link Gated} until the test lets it finish, and records every start of a task. It uses a
 * socket, because a sandboxed task does not see the test's files. The lock of this object guards its state.
 */
final class TaskGate implements AutoCloseable {
    static final int TASKS = 60;

    private final ServerSocket server = new ServerSocket(0, TASKS, InetAddress.getLoopbackAddress());
    private final List<Integer> starts = new ArrayList<>();
    private final Map<Socket, Integer> waiting = new HashMap<>();
    private final Set<Integer> released = new TreeSet<>();

    /** Sums numbers by key. Each map task first waits at the gate whose port is the argument {@code gate}. */
    @SuppressCheck(Check.HOST)
    public static final class Gated implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            int port = job.arguments().intValue("gate");
            job.expensiveFunctions()
                    .generate(TASKS)
                    .flatMapToPairs(Type.LONG, Type.LONG, (task, out) -> {
                        try (Socket gate = new Socket(InetAddress.getLoopbackAddress(), port)) {
                            new DataOutputStream(gate.getOutputStream()).writeInt(task.intValue());
                            new DataInputStream(gate.getInputStream()).readByte();
                        }
                        for (long i = 0; i < 1_000; i++) {
                            out.emit(i * (task + 1) % 4_999, task + i);
                        }
                    })
                    .sum()
                    .writeText();
        }
    }

    TaskGate() throws IOException {
        Thread thread = new Thread(this::accept, "task-gate");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                arrived(socket, new DataInputStream(socket.getInputStream()).readInt());
            } catch (IOException e) {
                // The gate is closed, or an attempt has ended. The test checks the attempts.
            }
        }
    }

    private synchronized void arrived(Socket socket, int task) throws IOException {
        starts.add(task);
        waiting.put(socket, task);
        release(Set.of());
    }

    int port() {
        return server.getLocalPort();
    }

    /** Lets these tasks finish, whether they have started or not. */
    synchronized void release(Set<Integer> tasks) throws IOException {
        released.addAll(tasks);
        for (Socket socket : List.copyOf(waiting.keySet())) {
            if (released.contains(waiting.get(socket))) {
                waiting.remove(socket);
                try (socket) {
                    socket.getOutputStream().write(1);
                }
            }
        }
    }

    synchronized Set<Integer> waiting() {
        return new TreeSet<>(waiting.values());
    }

    /** Returns the number of a task for each time that it has started. */
    synchronized List<Integer> starts() {
        return List.copyOf(starts);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
