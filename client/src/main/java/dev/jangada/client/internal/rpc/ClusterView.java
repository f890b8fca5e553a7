package dev.jangada.client.internal.rpc;

import dev.jangada.client.address.MasterAddresses;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.security.Security;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The client's knowledge of a cluster: its id, its masters, the leader, and the highest log index seen. The index never
 * decreases. Thread-safe.
 */
final class ClusterView {
    private final String traceId;
    private final MasterAddresses configured;
    private Set<HostPort> masters;
    private String clusterId = "";
    private long seenIndex;
    private long seenTerm;
    private Optional<HostPort> leader = Optional.empty();

    ClusterView(MasterAddresses masters, String traceId) {
        this.configured = masters;
        this.masters = new LinkedHashSet<>(masters.addresses());
        this.traceId = traceId;
    }

    Security security() {
        return configured.security();
    }

    /** Returns the header for the next request. */
    synchronized RequestHeader header() {
        return RequestHeader.newBuilder()
                .setClusterId(clusterId)
                .setTraceId(traceId)
                .setSeenIndex(seenIndex)
                .setSeenTerm(seenTerm)
                .build();
    }

    /** Updates the view from a response of the leader. */
    synchronized void learn(HostPort from, ResponseHeader header) {
        leader = Optional.of(from);
        if (clusterId.isEmpty()) {
            clusterId = header.getClusterId();
        }
        if (header.getIndex() > seenIndex) {
            seenIndex = header.getIndex();
            seenTerm = header.getTerm();
        }
        if (header.getMasterAddressesCount() > 0) {
            masters = withConfigured(header.getMasterAddressesList());
            masters.add(from);
        }
    }

    /** Returns the current members followed by the configured addresses, which may all have been replaced. */
    private Set<HostPort> withConfigured(List<String> addresses) {
        Set<HostPort> withConfigured = new LinkedHashSet<>();
        addresses.forEach(address -> HostPort.find(address).ifPresent(withConfigured::add));
        withConfigured.addAll(configured.addresses());
        return withConfigured;
    }

    synchronized void recordLeader(HostPort master) {
        masters.add(master);
        leader = Optional.of(master);
    }

    /** Forgets the leader if it is {@code master}, which has just failed to respond as one. */
    synchronized void forgetLeader(HostPort master) {
        if (leader.equals(Optional.of(master))) {
            leader = Optional.empty();
        }
    }

    /** Returns whether a leader has served this client. */
    synchronized boolean isKnown() {
        return !clusterId.isEmpty();
    }

    synchronized Optional<HostPort> leader() {
        return leader;
    }

    synchronized List<HostPort> masters() {
        return List.copyOf(masters);
    }
}
