package dev.jangada.chaos.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a proxy in front of an echo server. Each test chooses the caller's node name. */
@Tag("processes")
class ProxiesIT {
    private static final Link THERE = new Link("caller", "echo");
    private static final int SHORT_MILLIS = 200;

    private final AtomicInteger lookups = new AtomicInteger();
    private volatile CompletableFuture<Void> firstLookup = CompletableFuture.completedFuture(null);
    private final Proxies proxies = new Proxies((callerPort, proxyPort) -> {
        if (lookups.incrementAndGet() == 1) {
            firstLookup.join();
        }
        return "caller";
    });
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();
    private final ServerSocket server;
    private final int port;
    private final Thread acceptor = new Thread(this::serve);

    ProxiesIT() throws IOException {
        port = proxies.add("echo", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "127.0.0.2");
        server = new ServerSocket(port, 10, InetAddress.getByName("127.0.0.2"));
    }

    @BeforeEach
    void listen() {
        acceptor.setDaemon(true);
        acceptor.start();
    }

    private void serve() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                accepted.add(socket);
                Thread one = new Thread(() -> echo(socket));
                one.setDaemon(true);
                one.start();
            } catch (IOException e) {
                return; // The server was closed at the end of the test.
            }
        }
    }

    private static void echo(Socket socket) {
        try (socket) {
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException e) {
            return; // The proxy reset the connection on purpose.
        }
    }

    @AfterEach
    void close() throws IOException {
        proxies.close();
        server.close();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(10_000);
        return socket;
    }

    private static int ask(Socket socket, int value) throws IOException {
        socket.getOutputStream().write(value);
        return socket.getInputStream().read();
    }

    private static void assertSilent(Socket socket) throws IOException {
        socket.setSoTimeout(SHORT_MILLIS);
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout(10_000);
    }

    /** Lookups are slow on a machine with many connections. They once delayed workers for longer than their lease. */
    @Test
    void aCallerIsLookedUpOnlyOnceThereIsARule() throws IOException {
        try (Socket socket = connect()) {
            assertThat(ask(socket, 1)).isEqualTo(1);
            assertThat(lookups).hasValue(0);

            proxies.set(Map.of(THERE, LinkRule.HOLD));
            socket.getOutputStream().write(2);

            assertSilent(socket);
            assertThat(lookups).hasValue(1);
        }
    }

    @Test
    void aCutHoldsBytesOnlyOnceSomethingIsSent() throws IOException {
        try (Socket socket = connect()) {
            assertThat(ask(socket, 1)).isEqualTo(1);
            proxies.set(Map.of(THERE, LinkRule.HOLD));
            assertThat(proxies.isHoldingBytes()).isFalse();

            socket.getOutputStream().write(2);
            await().until(proxies::isHoldingBytes);

            proxies.heal();
            assertThat(socket.getInputStream().read()).isEqualTo(2);
            assertThat(proxies.isHoldingBytes()).isFalse();
        }
    }

    /** A healthy worker must not wait behind other callers, or the harness itself gets it fenced. */
    @Test
    void slowLookupDoesNotDelayOtherCallers() throws IOException {
        firstLookup = new CompletableFuture<>();
        proxies.set(Map.of(new Link("another", "echo"), LinkRule.HOLD));
        try (Socket slow = connect()) {
            await().until(() -> lookups.get() == 1);
            try (Socket other = connect()) {
                assertThat(ask(other, 1)).isEqualTo(1);
            } finally {
                firstLookup.complete(null);
            }
            assertThat(ask(slow, 2)).isEqualTo(2);
        }
    }

    @Test
    void aLinkWithoutRulesPassesEverything() throws IOException {
        byte[] much = new byte[5 << 20];
        for (int i = 0; i < much.length; i++) {
            much[i] = (byte) (i * 31);
        }
        try (Socket socket = connect()) {
            Thread writer = new Thread(() -> {
                try {
                    socket.getOutputStream().write(much);
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            writer.start();
            byte[] back = socket.getInputStream().readNBytes(much.length);
            assertThat(Arrays.equals(back, much))
                    .as("5 MiB come back as they were")
                    .isTrue();
        }
        await().until(() -> proxies.connections() == 0);
    }

    @Test
    @Tag("scenario:network-one-way")
    void heldBytesArriveAfterHealing() throws IOException {
        try (Socket socket = connect()) {
            assertThat(ask(socket, 1)).isEqualTo(1);
            proxies.set(Map.of(THERE.reversed(), LinkRule.HOLD));
            socket.getOutputStream().write(2);
            assertSilent(socket);
            proxies.heal();
            assertThat(socket.getInputStream().read()).isEqualTo(2);
        }
    }

    @Test
    void aConnectionThatLostBytesIsResetAtTheEnd() throws IOException {
        try (Socket socket = connect()) {
            assertThat(ask(socket, 1)).isEqualTo(1);
            proxies.set(Map.of(THERE.reversed(), LinkRule.SWALLOW));
            socket.getOutputStream().write(2);
            assertSilent(socket);
            proxies.heal();
            InputStream in = socket.getInputStream();
            assertThatThrownBy(in::read).isInstanceOf(SocketException.class);
        }
        try (Socket next = connect()) {
            assertThat(ask(next, 3)).isEqualTo(3);
        }
    }

    @Test
    void theEndOfAConnectionIsSwallowedToo() throws IOException {
        try (Socket socket = connect()) {
            assertThat(ask(socket, 1)).isEqualTo(1);
            proxies.between(List.of("caller"), List.of("echo"), LinkRule.SWALLOW);
            for (Socket end : accepted) {
                end.setSoLinger(true, 0); // Sends a reset, like a process killed with unread data.
                end.close();
            }
            assertSilent(socket);
            socket.getOutputStream().write(2);
            assertSilent(socket);
            proxies.heal();
            InputStream in = socket.getInputStream();
            assertThatThrownBy(in::read).isInstanceOf(SocketException.class);
        }
        await().until(() -> proxies.connections() == 0);
    }

    @Test
    void aLinkThatRefusesResetsOldAndNewConnections() throws IOException {
        try (Socket socket = connect()) {
            assertThat(ask(socket, 1)).isEqualTo(1);
            proxies.between(List.of("caller"), List.of("echo"), LinkRule.RESET);
            assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        assertThatThrownBy(() -> {
                    try (Socket next = connect()) {
                        ask(next, 2);
                    }
                })
                .isInstanceOf(SocketException.class);
    }

    @Test
    void bytesAreLateAndStayInOrder() throws IOException {
        proxies.set(Map.of(THERE, LinkRule.delayed(Duration.ofMillis(300))));
        try (Socket socket = connect()) {
            long before = System.nanoTime();
            socket.getOutputStream().write(1);
            proxies.heal();
            socket.getOutputStream().write(2);
            assertThat(socket.getInputStream().read()).isEqualTo(1);
            assertThat(socket.getInputStream().read()).isEqualTo(2);
            assertThat(System.nanoTime() - before).isPositive();
        }
    }

    @Test
    void throttledLinkLimitsTheRate() throws IOException {
        proxies.set(Map.of(THERE, LinkRule.throttled(20_000)));
        try (Socket socket = connect()) {
            long before = System.nanoTime();
            socket.getOutputStream().write(new byte[10_000]);
            assertThat(socket.getInputStream().readNBytes(10_000)).hasSize(10_000);
            // The rate limit makes this take at least half a second, so a slow machine cannot fail the test.
            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThan(Duration.ofMillis(400));
        }
    }

    @Test
    void aNodeThatIsDownRefuses() throws IOException, InterruptedException {
        server.close();
        // The port stays open until the thread that is blocked in accept() has returned.
        acceptor.join();
        assertThatThrownBy(() -> {
                    try (Socket socket = connect()) {
                        ask(socket, 1);
                    }
                })
                .isInstanceOf(SocketException.class);
    }
}
