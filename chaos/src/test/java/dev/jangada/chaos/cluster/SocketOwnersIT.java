package dev.jangada.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class SocketOwnersIT {

    /** A node that is mistaken for a client keeps its connection when it is cut off. */
    @Test
    void closedConnectionWithTheSamePortsDoesNotHideTheCaller() throws IOException {
        SocketOwners owners =
                new SocketOwners(() -> Map.of("w1", ProcessHandle.current().pid()));
        try (ServerSocket server = new ServerSocket(0);
                Socket caller = new Socket()) {
            int port = server.getLocalPort();
            caller.setReuseAddress(true);
            try (SocketChannel earlier = SocketChannel.open(StandardProtocolFamily.INET)) {
                earlier.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                earlier.bind(new InetSocketAddress("127.0.0.1", 0)).connect(new InetSocketAddress("127.0.0.2", port));
                caller.bind(earlier.getLocalAddress());
            }
            caller.connect(new InetSocketAddress("127.0.0.1", port));

            assertThat(owners.name(caller.getLocalPort(), port)).isEqualTo("w1");
        }
    }
}
