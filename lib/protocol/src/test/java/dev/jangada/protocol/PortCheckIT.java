package dev.jangada.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.Reachability;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortCheckIT {
    @Test
    void portAcceptsUntilItsServerHasEnded() throws IOException {
        String address;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = new HostPort(server.getInetAddress().getHostAddress(), server.getLocalPort()).toString();
            // The server never calls accept, like a process that is paused.
            assertThat(PortCheck.connect(address).join()).isEqualTo(Reachability.REACHED);
        }
        assertThat(PortCheck.connect(address).join()).isEqualTo(Reachability.CONNECTION_REFUSED);
    }

    @Test
    void silenceAndBrokenConnectionsAreNoRefusal() {
        List<IOException> failures = List.of(
                new SocketTimeoutException("Connect timed out"),
                new ConnectException("Connection timed out"),
                new NoRouteToHostException("No route to host"),
                new SocketException("Network is unreachable"),
                new SocketException("Connection reset"),
                new UnknownHostException("m1"));
        assertThat(failures).map(PortCheck::classify).doesNotContain(Reachability.CONNECTION_REFUSED);
    }
}
