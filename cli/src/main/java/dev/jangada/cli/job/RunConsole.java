package dev.jangada.cli.job;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.console.http.ApiClient;
import dev.jangada.console.http.ConsoleServer;
import dev.jangada.console.http.HttpAuthenticator;
import dev.jangada.console.http.MonitoringEndpoints;
import dev.jangada.protocol.HostPort;
import dev.jangada.storage.ResultPaths;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Serves the console on a loopback port, for {@code jangada console}, {@code jangada run --console} or a session. It
 * admits only the bearer of a random token, which is worthless once the server has stopped.
 */
public final class RunConsole implements AutoCloseable {
    private final Terminal terminal;
    private final ConsoleServer server;
    private final String token = ResultPaths.newSecret();

    /** Starts the server. */
    public RunConsole(Terminal terminal, MasterAddresses masters) throws Exception {
        this.terminal = terminal;
        this.server = ConsoleServer.start(
                new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0),
                new ApiClient(
                        masters.addresses().stream().map(HostPort::toString).toList(), masters.security()),
                HttpAuthenticator.ofToken(token),
                List::of,
                MonitoringEndpoints.NONE);
    }

    public int port() {
        return server.port();
    }

    /** Returns a link that logs the user in. The path of a page may be appended. */
    public String url() {
        return "http://127.0.0.1:" + port() + "/#login=" + token;
    }

    /** Keeps the console open until the user presses Enter. Returns at once unless the command runs in a terminal. */
    void awaitUser() throws IOException {
        if (terminal.interactive() && terminal.ofOwnProcess()) {
            terminal.printMessage("the console stays open; press Enter to exit");
            int next = 0;
            while (next >= 0 && next != '\n') {
                next = System.in.read();
            }
        }
    }

    @Override
    public void close() throws Exception {
        server.close();
    }
}
