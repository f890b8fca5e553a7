package dev.jangada.worker.shuffle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.RefusalCounter;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataPortAuthorizerTest {
    private final RefusalCounter refusals = new RefusalCounter();

    @TempDir
    private Path directory;

    private EmbeddedChannel connect() {
        Credentials worker = Credentials.in(new CertificateAuthority(directory.resolve("ca"))
                .create("blue")
                .issue("worker/w1", List.of(), Duration.ofDays(1), directory.resolve("w1")));
        EmbeddedChannel connection = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }
        };
        assertThat(new DataPortAuthorizer(Security.of(worker), refusals).accept(connection))
                .isTrue();
        return connection;
    }

    @Test
    void handshakeThatTimesOutIsNoRefusal() {
        EmbeddedChannel connection = connect();
        connection.advanceTimeBy(1, TimeUnit.HOURS);
        connection.runPendingTasks();

        assertThat(connection.isOpen()).isFalse();
        assertThat(refusals.take()).isEmpty();
    }

    @Test
    void clientWithoutTlsIsRefused() {
        EmbeddedChannel connection = connect();
        connection.pipeline().fireChannelRead(Unpooled.copiedBuffer("GET / HTTP/1.1\r\n", StandardCharsets.UTF_8));

        assertThat(refusals.take()).hasSize(1);
    }
}
