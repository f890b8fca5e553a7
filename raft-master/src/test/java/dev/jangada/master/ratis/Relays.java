package dev.jangada.master.ratis;

import dev.jangada.common.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * TCP proxies in front of masters. A master listens at 127.0.0.1, and the others reach it through its proxy at
 * 127.0.0.2 on the same port.
 */
public final class Relays implements TestGroup.Proxy, AutoCloseable {
    /** The address at which masters behind a proxy know each other. */
    public static final String HOST = "127.0.0.2";

    private final Map<String, Relay> relays = new ConcurrentHashMap<>();

    @Override
    public void open(String master, int port) throws IOException {
        Relay relay = new Relay(new ServerSocket(port, 50, InetAddress.getByName(HOST)));
        relays.put(master, relay);
        run(relay::accept);
    }

    /** Keeps the current connections to a master open but drops all their data. New connections work. */
    public void strand(String master) {
        relay(master).strand();
    }

    /** Closes all current connections to a master. New connections work. */
    public void cut(String master) {
        relay(master).cut();
    }

    /** Holds each new connection to any master for a time, and then forwards it at full speed. */
    public void delayOpening(Duration delay) {
        relays.values().forEach(relay -> relay.openingDelay = delay);
    }

    /** Returns the number of connections to a master so far. */
    public int accepted(String master) {
        return relay(master).accepted();
    }

    private Relay relay(String master) {
        Relay relay = relays.get(master);
        if (relay == null) {
            throw new IllegalStateException("no relay before " + master);
        }
        return relay;
    }

    private static void run(Runnable task) {
        DaemonThreads.start("relay", task);
    }

    @Override
    public void close() {
        relays.values().forEach(Relay::close);
    }

    private static final class Relay {
        private final ServerSocket server;
        private final List<Pair> pairs = new ArrayList<>();
        private int accepted;
        private volatile Duration openingDelay = Duration.ZERO;

        Relay(ServerSocket server) {
            this.server = server;
        }

        void accept() {
            while (!server.isClosed()) {
                try {
                    Socket caller = server.accept();
                    synchronized (this) {
                        accepted++;
                    }
                    CompletableFuture.delayedExecutor(openingDelay.toMillis(), TimeUnit.MILLISECONDS, Relays::run)
                            .execute(() -> joinQuietly(caller));
                } catch (IOException e) {
                    // The proxy is closed.
                }
            }
        }

        private void joinQuietly(Socket caller) {
            try {
                join(caller);
            } catch (IOException e) {
                // The master is down. The caller's connection is closed.
            }
        }

        private void join(Socket caller) throws IOException {
            try {
                Pair pair = new Pair(caller, new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort()));
                synchronized (this) {
                    pairs.add(pair);
                }
                run(() -> pair.pump(pair.caller, pair.master));
                run(() -> pair.pump(pair.master, pair.caller));
            } catch (IOException e) {
                caller.close();
                throw e;
            }
        }

        synchronized void strand() {
            pairs.forEach(pair -> pair.isStranded = true);
        }

        synchronized int accepted() {
            return accepted;
        }

        synchronized void close() {
            try {
                server.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            cut();
        }

        synchronized void cut() {
            try {
                for (Pair pair : pairs) {
                    pair.close();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final class Pair {
        private final Socket caller;
        private final Socket master;
        private volatile boolean isStranded;

        Pair(Socket caller, Socket master) {
            this.caller = caller;
            this.master = master;
        }

        void pump(Socket from, Socket to) {
            byte[] buffer = new byte[64 << 10];
            try {
                for (int length = from.getInputStream().read(buffer);
                        length >= 0;
                        length = from.getInputStream().read(buffer)) {
                    if (!isStranded) {
                        to.getOutputStream().write(buffer, 0, length);
                    }
                }
            } catch (IOException e) {
                // One side has closed its connection.
            }
            if (!isStranded) {
                try {
                    close();
                } catch (IOException e) {
                    // The sockets are no longer used.
                }
            }
        }

        void close() throws IOException {
            caller.close();
            master.close();
        }
    }
}
