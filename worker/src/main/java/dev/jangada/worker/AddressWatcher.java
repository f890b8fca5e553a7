package dev.jangada.worker;

import dev.jangada.worker.local.WorkerStartException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows changes of the host's address. It repeats the choice that the worker made when it started, so an explicit
 * setting is never overridden. Used by one thread.
 */
final class AddressWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(AddressWatcher.class);

    /** An address can stay on an interface that has lost its route. Only a new choice shows that, and it asks DNS. */
    static final int CHECKS_PER_CHOICE = 5;

    private final DataPortSettings settings;
    private final List<String> masters;
    private final HostNetwork network;
    private final Listener listener;
    private DataPortAddress address;

    /** An advertised host that was never local is behind address translation, and is not stale. */
    private boolean wasLocal;

    private int checks;
    private String lastError = "";

    /** Carries out the changes. */
    interface Listener {
        /** Moves the data port to another local address, and keeps its port number. */
        void listenOn(InetAddress address) throws IOException;

        /** Tells the cluster a new advertised host. */
        void advertise(DataPortAddress now);
    }

    AddressWatcher(
            DataPortSettings settings,
            List<String> masters,
            DataPortAddress first,
            HostNetwork network,
            Listener listener) {
        this.settings = settings;
        this.masters = masters;
        this.address = first;
        this.network = network;
        this.listener = listener;
    }

    /**
     * Follows a change, if there is one. May block on DNS.
     *
     * @return the advertised host if it has led to this host and now leads elsewhere, and otherwise an empty string
     */
    String check() {
        if (address.isLoopback(network)) {
            return "";
        }
        if (isStale() || !network.isLocal(address.bind().getAddress()) || ++checks % CHECKS_PER_CHOICE == 0) {
            follow();
        }
        return isStale() ? address.advertisedHost() : "";
    }

    private boolean isStale() {
        return network.resolve(address.advertisedHost())
                .filter(advertised -> {
                    boolean isLocal = network.isLocal(advertised);
                    wasLocal |= isLocal;
                    return wasLocal && !isLocal;
                })
                .isPresent();
    }

    private void follow() {
        try {
            DataPortAddress before = address;
            DataPortAddress now = DataPortAddress.choose(settings, masters, network);
            // While the network is down, only a master on this host has a route. Other hosts cannot use that address.
            if (now.equals(before) || now.isLoopback(network)) {
                return;
            }
            if (!now.bind().equals(before.bind())) {
                listener.listenOn(now.bind().getAddress());
            }
            address = now;
            lastError = "";
            LOG.info(
                    "the data port now listens on {}, and advertises {}",
                    now.bind().getAddress(),
                    now.advertisedHost());
            if (!now.advertisedHost().equals(before.advertisedHost())) {
                listener.advertise(now);
            }
        } catch (WorkerStartException | IOException e) {
            if (!lastError.equals(e.toString())) {
                lastError = e.toString();
                LOG.warn("the data port keeps its address {}: {}", address.advertisedHost(), e.getMessage());
            }
        }
    }
}
