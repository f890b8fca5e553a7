package dev.jangada.chaos.testbed;

import dev.jangada.chaos.cluster.LeakDetector;
import dev.jangada.chaos.cluster.Signals;
import dev.jangada.chaos.fault.ChaosTarget;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** A chaos target that runs on the multi-host {@link TestBed}. */
public final class TestBedTarget implements ChaosTarget {
    /** The fault kinds that the test bed supports. */
    public static final Set<FaultKind> KINDS =
            Set.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.PARTITION, FaultKind.DELAY, FaultKind.DISK_FULL);

    private static final int SLOWEST_KILOBITS_PER_SECOND = 512;

    private final TestBedCluster cluster;
    private final TestBedFaults faults;

    /** Creates a target for a cluster that has not started yet. Closing the target closes the cluster. */
    public TestBedTarget(TestBedCluster cluster) {
        this.cluster = cluster;
        this.faults = new TestBedFaults(cluster);
    }

    @Override
    public String description() {
        return masters().size() + " masters and " + workers().size() + " workers on hosts of the test bed";
    }

    @Override
    public void start() throws IOException {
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
        return cluster.data();
    }

    @Override
    public Map<FaultKind, String> unavailable() {
        return ChaosTarget.allExcept(KINDS, "not supported on the test bed: run without --hosts");
    }

    /** Lists partitions three times per round of the schedule, because there are many kinds of them. */
    @Override
    public List<FaultKind> round(Set<FaultKind> kinds) {
        return kinds.stream()
                .sorted()
                .flatMap(kind -> kind == FaultKind.PARTITION ? Stream.of(kind, kind, kind) : Stream.of(kind))
                .toList();
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) throws IOException {
        Random random = fault.random();
        String master = roles.master(random);
        String worker = roles.worker(random).orElse(master);
        String node = random.nextBoolean() ? master : worker;
        return switch (fault.kind()) {
            case KILL -> Optional.of(faults.kill(node));
            case PAUSE -> Optional.of(faults.stop(node));
            case PARTITION -> partition(node, random);
            case DELAY -> Optional.of(faults.slowLink(node, SLOWEST_KILOBITS_PER_SECOND << random.nextInt(6)));
            case DISK_FULL -> Optional.of(faults.fillDisk(node));
            case TRANSFER, SLOW, FSYNC_ERROR, IO_ERROR, CLOCK, CORRUPT, POWER_CUT, PREEMPT -> Optional.empty();
        };
    }

    /** Unplugs a node, or cuts it from one or all of the masters or of the workers, in one or both directions. */
    private Optional<Injection> partition(String node, Random random) throws IOException {
        List<String> others = new ArrayList<>(random.nextBoolean() ? masters() : workers());
        others.remove(node);
        if (others.isEmpty()) {
            return Optional.empty();
        }
        List<String> peers = random.nextBoolean() ? others : List.of(others.get(random.nextInt(others.size())));
        return Optional.of(
                switch (random.nextInt(5)) {
                    case 0 -> faults.unplug(node);
                    case 1 -> faults.dropOutgoing(node, peers);
                    case 2 -> faults.dropIncoming(node, peers);
                    default -> faults.cut(node, peers);
                });
    }

    @Override
    public List<String> findLeaks() throws IOException {
        List<Path> homes = workers().stream()
                .map(worker -> cluster.host(worker).file(cluster.home(worker)))
                .toList();
        List<String> found = LeakDetector.files(data(), homes);
        for (String node : cluster.nodes()) {
            for (ProcessHandle orphan : cluster.host(node).orphans()) {
                orphan.info().commandLine().ifPresent(line -> found.add("on " + node + " the process " + line));
            }
        }
        return found;
    }

    @Override
    public void printStacksOfMasters() {
        for (String master : masters()) {
            cluster.host(master).processes().stream()
                    .filter(process -> process.info().command().orElse("").endsWith("/java"))
                    .forEach(process -> Signals.printStacks(process.pid()));
        }
    }

    @Override
    public void collectLogs(Path directory) throws IOException {
        ChaosTarget.copyLogs(cluster.nodes().stream().map(cluster::log).toList(), directory);
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
