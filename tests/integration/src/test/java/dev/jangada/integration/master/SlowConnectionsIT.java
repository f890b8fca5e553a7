package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.chaos.proxy.LinkRule;
import dev.jangada.client.JobHandle;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.protocol.HostPort;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a cluster with certificates whose connections take longer to open than Netty allows a TLS handshake by default.
 */
@Tag("processes")
@LongForm
class SlowConnectionsIT {
    private static final Duration OPENING = Duration.ofSeconds(12);

    @RegisterExtension
    static final JangadaCluster cluster =
            JangadaCluster.of(3, 2).slots(3).inProcess().secured();

    private static List<Integer> portsOf(List<String> nodes) {
        return nodes.stream()
                .flatMap(node -> cluster.links().ports(node).stream())
                .toList();
    }

    /** The masters elect a leader, the workers and the client find it, and the workers fetch from each other. */
    @Test
    void jobSurvivesAFailoverInWhichEveryConnectionOpensSlowly() {
        GeneratedRuns runs = new GeneratedRuns(cluster);
        runs.undisturbed();
        JobHandle job = runs.startGated("slow");
        String leader = cluster.leader();
        List<String> nodes = cluster.cluster().nodes();

        portsOf(nodes).forEach(port -> cluster.links().delayOpening(port, OPENING));
        cluster.links().between(nodes, nodes, LinkRule.RESET);
        cluster.kill(leader);
        cluster.links().between(nodes, nodes, LinkRule.PASS);
        runs.openGate("slow");

        assertThat(runs.awaitSame("slow", job).failovers()).isPositive();
    }

    @Test
    void everyPortWaitsForASlowCaller() throws Exception {
        List<Socket> callers = new ArrayList<>();
        try {
            for (String address : List.of(
                    cluster.cluster().master("m1").api(),
                    cluster.cluster().master("m1").raft())) {
                callers.add(new Socket(
                        InetAddress.getLoopbackAddress(),
                        HostPort.parse(address).port()));
            }
            callers.add(new Socket(
                    InetAddress.getLoopbackAddress(), portsOf(List.of("w1")).get(0)));
            await().pollDelay(OPENING).atMost(Timeouts.LONG).until(() -> true);

            for (Socket caller : callers) {
                shakeHands(caller);
            }
        } finally {
            for (Socket caller : callers) {
                caller.close();
            }
        }
    }

    /** A server completes the handshake with any caller, and checks the certificate of each call. */
    private static void shakeHands(Socket caller) throws Exception {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(caller, "localhost", caller.getPort(), false);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
    }
}
