package dev.jangada.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.security.Security;
import dev.jangada.worker.local.WorkerStartException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataPortAddressTest {
    private static final String REMOTE = "m2:7102";

    /** The host 10.0.0.5, named "here". As on Debian, it resolves its own name to loopback. */
    private static final class DebianHost implements HostNetwork {
        private static final Map<String, String> NAMES =
                Map.of("here", "127.0.1.1", "localhost", "127.0.0.1", "m2", "10.0.0.2", "far", "192.0.2.1");

        @Override
        public Optional<InetAddress> resolve(String host) {
            return Optional.of(NAMES.getOrDefault(host, host))
                    .filter(text -> text.matches("[0-9.]+|.*:.*"))
                    .flatMap(SYSTEM::resolve);
        }

        @Override
        public Optional<InetAddress> sourceFor(InetAddress remote) {
            if (remote.isLoopbackAddress()) {
                return resolve("127.0.0.1");
            }
            return remote.getHostAddress().startsWith("10.") ? resolve("10.0.0.5") : Optional.empty();
        }

        @Override
        public boolean isLocal(InetAddress address) {
            return address.isLoopbackAddress() || address.getHostAddress().equals("10.0.0.5");
        }
    }

    private static String chosen(String listen, String advertised, String... masters) throws WorkerStartException {
        DataPortSettings settings =
                new DataPortSettings(listen, DataPortSettings.AUTOMATIC_PORT, advertised, Security.NONE);
        DataPortAddress address = DataPortAddress.choose(settings, List.of(masters), new DebianHost());
        InetAddress bound = address.bind().getAddress();
        return (bound.isAnyLocalAddress() ? "all" : bound.getHostAddress()) + " as "
                + address.advertised(address.bind().getPort());
    }

    @Test
    void defaultIsTheAddressThatLeadsToTheMastersAndAFixedPort() throws Exception {
        assertThat(chosen("", "", REMOTE)).isEqualTo("10.0.0.5 as 10.0.0.5:7200");
        assertThat(chosen("0.0.0.0", "", REMOTE)).isEqualTo("all as 10.0.0.5:7200");
    }

    @Test
    void mastersThatAreLocalOrUnknownDoNotHideARemoteOne() throws Exception {
        assertThat(chosen("", "", "here:7102", "unknown:7102", "far:7102", REMOTE))
                .isEqualTo("10.0.0.5 as 10.0.0.5:7200");
    }

    @Test
    void clusterOnLoopbackUsesAnyPort() throws Exception {
        assertThat(chosen("", "", "localhost:7102")).isEqualTo("127.0.0.1 as 127.0.0.1:0");
        assertThat(chosen("127.0.0.1", "", "10.0.0.5:7102")).isEqualTo("127.0.0.1 as 127.0.0.1:0");
    }

    @Test
    void advertisedHostAloneListensOnAllAddresses() throws Exception {
        assertThat(chosen("", "here", REMOTE)).isEqualTo("all as here:7200");
        assertThat(chosen("", "fd00::5", REMOTE)).isEqualTo("all as [fd00::5]:7200");
    }

    @Test
    void explicitAddressNeedsNoNameService() throws Exception {
        assertThat(chosen("0.0.0.0", "pod", "unknown:7102")).isEqualTo("all as pod:7200");
    }

    @Test
    void addressThatOtherHostsCannotUseIsRefused() {
        assertThatThrownBy(() -> chosen("127.0.0.1", "", REMOTE))
                .hasMessageContainingAll("127.0.0.1", "10.0.0.2 is on another host", "--listen-host");
        assertThatThrownBy(() -> chosen("here", "", REMOTE)).hasMessageContaining("loopback address 127.0.1.1");
        assertThatThrownBy(() -> chosen("127.0.0.1", "10.0.0.5", REMOTE)).hasMessageContaining("loopback");
        assertThatThrownBy(() -> chosen("0.0.0.0", "localhost", REMOTE))
                .hasMessageContainingAll("advertise the loopback", "--advertised-host");
        assertThatThrownBy(() -> chosen("", "0.0.0.0", REMOTE)).hasMessageContaining("cannot connect to 0.0.0.0");
        assertThatThrownBy(() -> chosen("", "typo", REMOTE)).hasMessageContaining("typo does not resolve");
    }

    @Test
    void workerThatCannotChooseSaysWhy() {
        assertThatThrownBy(() -> chosen("", "", "unknown:7102")).hasMessageContaining("DNS resolves none of");
        assertThatThrownBy(() -> chosen("", "", "far:7102")).hasMessageContaining("no route to the masters far:7102");
    }

    @Test
    void systemRoutesLoopbackThroughLoopback() throws Exception {
        DataPortSettings settings = new DataPortSettings("", DataPortSettings.AUTOMATIC_PORT, "", Security.NONE);
        assertThat(DataPortAddress.choose(settings, List.of("127.0.0.1:1"), HostNetwork.SYSTEM)
                        .advertised(5))
                .isEqualTo("127.0.0.1:5");
    }
}
