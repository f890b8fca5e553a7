package dev.jangada.cli.cluster;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The processes and ports of a local cluster. They are chosen once and stored in {@code cluster.json}.
 *
 * @param clusterId the cluster id, which every process verifies
 * @param masters the masters
 * @param workers the worker ids
 * @param slots the number of slots per worker, or 0 for the worker's default
 * @param executor where user code runs: {@code process} or {@code in-process}
 * @param bootstrapped whether the masters have ever elected a leader; after that, no master may bootstrap again
 * @param warehouse the warehouse location, or empty if there is none
 */
public record ClusterLayout(
        String clusterId,
        List<MasterNode> masters,
        List<String> workers,
        int slots,
        String executor,
        boolean bootstrapped,
        String warehouse) {

    /** Copies the lists. */
    public ClusterLayout {
        masters = List.copyOf(masters);
        workers = List.copyOf(workers);
    }

    /**
     * A master and its addresses.
     *
     * @param id the master's id, such as {@code m1}
     * @param raft the address for other masters
     * @param api the address for clients and workers
     * @param http the address of the web console
     */
    public record MasterNode(String id, String raft, String api, String http) {}

    /** Returns the API addresses of all masters, separated by commas. */
    public String apiAddresses() {
        return masters.stream().map(MasterNode::api).collect(Collectors.joining(","));
    }

    /** Returns the names of all processes, masters first. */
    public List<String> names() {
        return java.util.stream.Stream.concat(masters.stream().map(MasterNode::id), workers.stream())
                .toList();
    }

    /** Returns a copy that records that the cluster has been bootstrapped. */
    ClusterLayout asBootstrapped() {
        return new ClusterLayout(clusterId, masters, workers, slots, executor, true, warehouse);
    }

    /** Returns whether other machines can reach the masters. */
    public boolean hasHost() {
        return !masters.get(0).api().startsWith("127.0.0.1:");
    }

    /** Returns a copy whose masters serve workers and clients on a host. Their other ports stay on loopback. */
    ClusterLayout withApiHost(String host) {
        List<MasterNode> moved = masters.stream()
                .map(each -> new MasterNode(
                        each.id(),
                        each.raft(),
                        host + each.api().substring(each.api().lastIndexOf(':')),
                        each.http()))
                .toList();
        return new ClusterLayout(clusterId, moved, workers, slots, executor, bootstrapped, warehouse);
    }

    ClusterLayout withWarehouse(String location) {
        return new ClusterLayout(clusterId, masters, workers, slots, executor, bootstrapped, location);
    }
}
