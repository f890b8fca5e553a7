package dev.jangada.chaos.inject;

import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.proxy.Link;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A target without nodes that records the calls of its primitives. Thread-safe. */
final class RecordingTarget extends ChaosTarget {
    private final List<String> calls = new ArrayList<>();
    private final List<String> unhealed = new ArrayList<>();

    RecordingTarget(int masters, int workers, Set<Feature> features) {
        super(masters, workers, features);
        makeOneWorkerPreemptible();
    }

    /** Returns the calls that began faults, separated by commas. */
    synchronized String calls() {
        return String.join(", ", calls);
    }

    /** Returns the nodes that are down, and the calls whose effect has not ended. */
    synchronized List<String> unhealed() {
        return List.copyOf(unhealed);
    }

    private synchronized Healing record(String call, String effect) {
        calls.add(call);
        unhealed.add(effect);
        return () -> end(effect);
    }

    private Healing record(String call) {
        return record(call, call);
    }

    private synchronized void end(String effect) {
        unhealed.remove(effect);
    }

    @Override
    public void launch(String node) {
        end(node);
    }

    @Override
    public void kill(String node) {
        record("kill " + node, node);
    }

    @Override
    protected void terminate(String node, Duration grace) {
        record("terminate " + node, node);
    }

    @Override
    protected Optional<Healing> pause(String node) {
        return Optional.of(record("pause " + node));
    }

    @Override
    protected Healing limitCpu(String node, int percent) {
        return record("cpu " + node + " " + percent);
    }

    @Override
    protected Healing disturb(List<Link> links, Effect effect) {
        return record(links.stream()
                .map(link -> link.from() + ">" + link.to())
                .sorted()
                .collect(Collectors.joining(" ", effect + " ", "")));
    }

    @Override
    protected boolean hasDroppedTraffic() {
        return false;
    }

    @Override
    protected Healing unplug(String node) {
        return record("unplug " + node);
    }

    @Override
    protected Healing addLatency(List<String> nodes, Duration latency) {
        return record("latency " + String.join(" ", nodes));
    }

    @Override
    protected Healing limitBandwidth(List<String> nodes, int kilobitsPerSecond) {
        return record("bandwidth " + String.join(" ", nodes) + " " + kilobitsPerSecond);
    }

    @Override
    protected Healing fillDisk(String node) {
        return record("fill " + node);
    }

    @Override
    protected Healing changeAddress(String worker) {
        return record("address " + worker);
    }

    @Override
    protected Healing unmount(String worker) {
        return record("unmount " + worker);
    }

    @Override
    protected Optional<ProcessHandle> server(String node) {
        return Optional.empty();
    }

    @Override
    protected String placement() {
        return "that do not exist";
    }

    @Override
    public String masterAddresses() {
        throw new UnsupportedOperationException("no master is running");
    }

    @Override
    public Path data() {
        throw new UnsupportedOperationException("there are no files");
    }

    @Override
    public Path log(String node) {
        return data();
    }

    @Override
    public List<String> findLeaks() {
        return List.of();
    }

    @Override
    public void start() {}

    @Override
    public void close() {}
}
