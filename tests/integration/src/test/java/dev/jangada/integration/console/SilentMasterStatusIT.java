package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.embedded.EmbeddedCluster;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetStatusRequest;
import dev.jangada.protocol.v1.StatusResponse;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilentMasterStatusIT {
    @Test
    void silentFirstMasterOfAProfileDoesNotHideTheLeader() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start();
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            MasterAddresses masters = new MasterAddresses(
                    List.of(
                            new HostPort("127.0.0.1", silent.getLocalPort()),
                            cluster.masters().addresses().get(0)),
                    cluster.masters().security());
            try (MasterClient client = new MasterClient(masters, Duration.ofSeconds(2))) {
                StatusResponse status =
                        client.query(ClientGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance());

                assertThat(status.getSummary().getKind()).isNotEqualTo("NO_LEADER");
            }
        }
    }
}
