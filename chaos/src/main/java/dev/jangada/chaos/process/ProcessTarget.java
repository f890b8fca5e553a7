package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.ChaosTarget;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Preemption;
import dev.jangada.chaos.fault.Roles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A chaos target that runs as processes on this machine. */
public final class ProcessTarget implements ChaosTarget {
    private final ProcessCluster cluster;
    private final Path data;
    private final NodeDisks disks;
    private final Map<FaultKind, FaultInjector> injectors = new EnumMap<>(FaultKind.class);

    /**
     * Creates a target, which stops the cluster when it is closed. {@link #start} gives nodes their own disks where
     * possible.
     *
     * @param cluster the cluster, which must have proxies
     * @param data the directory for inputs and outputs
     */
    public ProcessTarget(ProcessCluster cluster, Path data) {
        this.cluster = cluster;
        this.data = data;
        this.disks = new NodeDisks(cluster, owners(cluster));
        injectors.put(FaultKind.KILL, new KillInjector(cluster));
        injectors.put(FaultKind.PREEMPT, new PreemptInjector(cluster));
        injectors.put(FaultKind.TRANSFER, new TransferInjector(cluster.masterAddresses()));
        injectors.put(FaultKind.PAUSE, new PauseInjector(cluster));
        injectors.put(FaultKind.SLOW, new SlowInjector(cluster));
        injectors.put(FaultKind.PARTITION, new PartitionInjector(cluster));
        injectors.put(FaultKind.DELAY, new DelayInjector(cluster));
        injectors.put(FaultKind.DISK_FULL, new DiskFullInjector(cluster, disks));
        injectors.put(FaultKind.FSYNC_ERROR, new FsyncInjector(cluster));
        injectors.put(
                FaultKind.IO_ERROR,
                new IoErrorInjector(cluster, cluster.directory().resolve("traces")));
        injectors.put(FaultKind.CLOCK, new ClockInjector(cluster));
        injectors.put(FaultKind.CORRUPT, new CorruptInjector(cluster));
        injectors.put(FaultKind.POWER_CUT, new PowerCutInjector(cluster, disks));
    }

    /** Returns the nodes that get their own disk: all masters and one worker. */
    private static List<String> owners(ProcessCluster cluster) {
        List<String> owners = new ArrayList<>(cluster.masters());
        cluster.workers().stream().reduce((before, last) -> last).ifPresent(owners::add);
        return owners;
    }

    @Override
    public String description() {
        return cluster.masters().size() + " masters and " + cluster.workers().size() + " workers as processes";
    }

    @Override
    public void start() throws IOException {
        Files.createDirectories(data);
        disks.mount();
        cluster.makePreemptible(Preemption.WORKER);
        cluster.start();
    }

    @Override
    public List<String> masters() {
        return cluster.masters();
    }

    @Override
    public List<String> workers() {
        return cluster.workers();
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
    public Map<FaultKind, String> unavailable() {
        Map<FaultKind, String> reasons = new EnumMap<>(FaultKind.class);
        for (FaultKind kind : FaultKind.values()) {
            FaultInjector injector = injectors.get(kind);
            Optional<String> obstacle =
                    injector == null ? Optional.of("not supported for local processes") : injector.unavailableReason();
            obstacle.ifPresent(why -> reasons.put(kind, why));
        }
        return reasons;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) throws Exception {
        FaultInjector injector = injectors.get(fault.kind());
        return injector == null || injector.unavailableReason().isPresent()
                ? Optional.empty()
                : injector.inject(fault, roles);
    }

    @Override
    public List<String> findLeaks() throws IOException {
        return cluster.findLeaks(data);
    }

    @Override
    public void printStacksOfMasters() {
        cluster.printStacksOfMasters();
    }

    @Override
    public void collectLogs(Path directory) throws IOException {
        ChaosTarget.copyLogs(cluster.nodes().stream().map(cluster::log).toList(), directory);
    }

    @Override
    public void close() {
        cluster.close();
        disks.close();
    }
}
