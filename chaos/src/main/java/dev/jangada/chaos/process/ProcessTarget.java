package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.FakeClock;
import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.inject.ChaosTarget;
import dev.jangada.chaos.proxy.Link;
import dev.jangada.chaos.proxy.LinkRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A chaos target that runs as processes on this machine. Its proxies disturb the links. */
public final class ProcessTarget extends ChaosTarget {
    /** The optional primitives that local processes have. */
    public static final Set<Feature> FEATURES =
            Set.of(Feature.DISCARD, Feature.RESET, Feature.LATENCY, Feature.BANDWIDTH, Feature.DISKS);

    /** A proxy limits each connection separately, so each gets this fraction of a node's bandwidth. */
    private static final int CONNECTIONS_PER_NODE = 8;

    private final ProcessCluster cluster;
    private final Path data;
    private final NodeDisks disks;

    /**
     * Creates a target, which stops the cluster when it is closed. {@link #start} gives all masters and one worker
     * their own disks where possible.
     *
     * @param cluster the cluster, which must have proxies
     * @param data the directory for inputs and outputs
     */
    public ProcessTarget(ProcessCluster cluster, Path data) {
        super(cluster.masters().size(), cluster.workers().size(), FEATURES);
        this.cluster = cluster;
        this.data = data;
        List<String> owners = new ArrayList<>(cluster.masters());
        cluster.workers().stream().reduce((before, last) -> last).ifPresent(owners::add);
        this.disks = new NodeDisks(cluster, owners);
    }

    @Override
    protected String placement() {
        return "as processes";
    }

    @Override
    public String masterAddresses() {
        return cluster.masterAddresses();
    }

    @Override
    public Path data() {
        return data;
    }

    @Override
    public void start() throws IOException {
        Files.createDirectories(data);
        disks.mount();
        preemptibleWorker().ifPresent(cluster::makePreemptible);
        cluster.start();
    }

    @Override
    public List<Variant> variants() {
        return Stream.of(
                        super.variants(),
                        new LogFaults(cluster).variants(),
                        new ClockFaults(cluster, data).variants(),
                        new MachineFaults(cluster, disks).variants())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Map<FaultKind, String> unavailable() {
        Map<FaultKind, String> reasons = super.unavailable();
        disks.unavailableReason().ifPresent(why -> {
            reasons.put(FaultKind.DISK_FULL, why);
            reasons.put(FaultKind.POWER_CUT, why);
        });
        LogFaults.cannotTrace().ifPresent(why -> reasons.put(FaultKind.IO_ERROR, why));
        FakeClock.unavailableReason().ifPresent(why -> reasons.put(FaultKind.CLOCK, why));
        return reasons;
    }

    @Override
    protected Optional<ProcessHandle> server(String node) {
        return cluster.pid(node).flatMap(ProcessHandle::of);
    }

    @Override
    public void launch(String node) {
        cluster.launch(node);
    }

    @Override
    public void kill(String node) {
        cluster.kill(node);
    }

    @Override
    protected Healing disturb(List<Link> links, Effect effect) {
        LinkRule rule = switch (effect) {
            case DROP -> LinkRule.HOLD;
            case DISCARD -> LinkRule.SWALLOW;
            case RESET -> LinkRule.RESET;
            case LOSE -> throw new UnsupportedOperationException("a proxy sees no packets, so it cannot lose any");
        };
        cluster.links().set(links.stream().collect(Collectors.toMap(link -> link, link -> rule)));
        return cluster.links()::heal;
    }

    @Override
    protected boolean hasDroppedTraffic() {
        return cluster.links().isHoldingBytes();
    }

    @Override
    protected Healing unplug(String node) {
        return applyToAllLinks(List.of(node), LinkRule.HOLD);
    }

    @Override
    protected Healing addLatency(List<String> nodes, Duration latency) {
        return applyToAllLinks(nodes, LinkRule.delayed(latency));
    }

    @Override
    protected Healing limitBandwidth(List<String> nodes, int kilobitsPerSecond) {
        return applyToAllLinks(nodes, LinkRule.throttled(kilobitsPerSecond * 1024L / Byte.SIZE / CONNECTIONS_PER_NODE));
    }

    private Healing applyToAllLinks(List<String> ones, LinkRule rule) {
        List<String> others = new ArrayList<>(nodes());
        others.add(Link.CLIENT);
        cluster.links().between(ones, others, rule);
        return cluster.links()::heal;
    }

    @Override
    protected List<String> nodesWithDisks() {
        return disks.nodes();
    }

    @Override
    protected Healing fillDisk(String node) throws IOException {
        disks.of(node).fill();
        return disks.of(node)::free;
    }

    @Override
    public List<String> findLeaks() throws IOException {
        return cluster.findLeaks(data);
    }

    @Override
    public Path log(String node) {
        return cluster.log(node);
    }

    @Override
    public void close() {
        cluster.close();
        disks.close();
    }
}
