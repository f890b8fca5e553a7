package dev.jangada.master.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.Transport;
import dev.jangada.security.Security;
import dev.jangada.testsupport.LongForm;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@LongForm
class ApiServerIT {
    @Test
    void callerThatNeverFinishesItsHandshakeIsDisconnected() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ApiServer server = ApiServer.start(
                        "m1",
                        new InetSocketAddress(loopback, 0),
                        new Authorization(Security.NONE, nobody -> false, job -> Optional.empty()),
                        new RefusalCounter(),
                        List.of());
                Socket silent = new Socket(loopback, server.port())) {
            silent.setSoTimeout(2 * Transport.MAX_SILENCE_SECONDS * 1_000);
            silent.getInputStream().transferTo(OutputStream.nullOutputStream());
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
    }
}
