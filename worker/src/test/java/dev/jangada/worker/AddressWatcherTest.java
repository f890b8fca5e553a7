package dev.jangada.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.security.Security;
import dev.jangada.worker.local.WorkerStartException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AddressWatcherTest {
    private static final List<String> MASTERS = List.of("10.0.0.1:7102");

    private final Map<String, String> dns = new HashMap<>(Map.of("w1", "10.0.0.5"));
    private final List<String> changes = new ArrayList<>();
    /** The addresses of the host. The first has the route. */
    private List<String> own = List.of("10.0.0.5");

    private final class ChangingHost implements HostNetwork, AddressWatcher.Listener {
        @Override
        public Optional<InetAddress> resolve(String host) {
            return SYSTEM.resolve(dns.getOrDefault(host, host));
        }

        @Override
        public Optional<InetAddress> sourceFor(InetAddress remote) {
            return own.stream().findFirst().flatMap(this::resolve);
        }

        @Override
        public boolean isLocal(InetAddress address) {
            return address.isAnyLocalAddress() || own.contains(address.getHostAddress());
        }

        @Override
        public void listenOn(InetAddress address) throws IOException {
            if (!isLocal(address)) {
                throw new IOException("cannot assign the address");
            }
            changes.add("listen " + address.getHostAddress());
        }

        @Override
        public void advertise(DataPortAddress now) {
            changes.add("advertise " + now.advertised(7200));
        }
    }

    private AddressWatcher watcher(String listen, String advertised) throws WorkerStartException {
        ChangingHost host = new ChangingHost();
        DataPortSettings settings = new DataPortSettings(listen, 7200, advertised, Security.NONE);
        AddressWatcher watcher =
                new AddressWatcher(settings, MASTERS, DataPortAddress.choose(settings, MASTERS, host), host, host);
        assertThat(watcher.check()).isEmpty();
        return watcher;
    }

    @Test
    void defaultAddressFollowsTheHostAfterATimeWithoutOne() throws WorkerStartException {
        AddressWatcher watcher = watcher("", "");
        own = List.of();
        watcher.check();
        assertThat(changes).isEmpty();

        own = List.of("10.0.0.6");

        assertThat(watcher.check()).isEmpty();
        assertThat(changes).containsExactly("listen 10.0.0.6", "advertise 10.0.0.6:7200");
    }

    @Test
    void wildcardListenerFollowsARouteThatHasMovedToAnotherInterface() throws WorkerStartException {
        AddressWatcher watcher = watcher("0.0.0.0", "");
        own = List.of("10.0.0.6", "10.0.0.5");

        for (int i = 0; i < AddressWatcher.CHECKS_PER_CHOICE; i++) {
            watcher.check();
        }

        assertThat(changes).containsExactly("advertise 10.0.0.6:7200");
    }

    @Test
    void namedListenerIsStaleUntilDnsHasTheNewAddress() throws WorkerStartException {
        AddressWatcher watcher = watcher("w1", "");
        own = List.of("10.0.0.6");
        assertThat(watcher.check()).isEqualTo("w1");

        dns.put("w1", "10.0.0.6");

        assertThat(watcher.check()).isEmpty();
        assertThat(changes).containsExactly("listen 10.0.0.6");
    }

    @Test
    void explicitAddressIsReportedAndNotReplaced() throws WorkerStartException {
        AddressWatcher watcher = watcher("", "10.0.0.5");
        AddressWatcher translated = watcher("", "192.0.2.1");
        own = List.of("10.0.0.6");

        assertThat(watcher.check()).isEqualTo("10.0.0.5");
        assertThat(translated.check()).isEmpty();
        assertThat(changes).isEmpty();
    }
}
