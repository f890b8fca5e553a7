package dev.jangada.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class ConnectionCounterTest {
    private final ConnectionCounter counter = new ConnectionCounter("raft", new RefusalCounter());

    private int flood(int host) throws UnknownHostException {
        InetAddress from = InetAddress.getByAddress(new byte[] {10, 0, (byte) (host >> 8), (byte) host});
        int taken = 0;
        while (counter.opened(from).isEmpty()) {
            taken++;
        }
        return taken;
    }

    @Test
    void aFewAddressesCannotKeepTheOthersOut() throws UnknownHostException {
        for (int host = 0; host < 260; host++) {
            assertThat(flood(host)).isEqualTo(host < 4 ? 1_024 : 16);
        }
        assertThat(flood(260)).isZero();
    }
}
