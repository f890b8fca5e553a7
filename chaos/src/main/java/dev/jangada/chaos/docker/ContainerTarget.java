package dev.jangada.chaos.docker;

import dev.jangada.chaos.cluster.Signals;
import dev.jangada.chaos.fault.ChaosTarget;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * A chaos target that runs in Docker containers. Each fault kind has several variants. The seed shuffles them, and all
 * variants of a kind are used before any is repeated.
 */
public final class ContainerTarget implements ChaosTarget {
    private final DockerEngine engine;
    private final ContainerCluster cluster;
    private final Map<FaultKind, ShuffledCycle<FaultVariant>> variantsByKind = new EnumMap<>(FaultKind.class);
    private final Map<String, Integer> scenarios = new TreeMap<>();

    private ContainerTarget(DockerEngine engine, ContainerCluster cluster, long seed) {
        this.engine = engine;
        this.cluster = cluster;
        Random random = new Random(seed);
        variants(cluster).forEach((kind, variants) -> variantsByKind.put(kind, new ShuffledCycle<>(variants, random)));
    }

    /** Returns the variants of each fault kind. */
    static Map<FaultKind, List<FaultVariant>> variants(ContainerCluster cluster) {
        StallFaults stalls = new StallFaults(cluster);
        Map<FaultKind, List<FaultVariant>> variants = new EnumMap<>(FaultKind.class);
        variants.put(FaultKind.KILL, new KillFaults(cluster).variants());
        variants.put(FaultKind.PREEMPT, new KillFaults(cluster).preemptions());
        variants.put(FaultKind.PAUSE, stalls.pauses());
        variants.put(FaultKind.PARTITION, new NetworkFaults(cluster).variants());
        variants.put(FaultKind.SLOW, stalls.limits());
        return variants;
    }

    /**
     * Prepares a cluster of three masters and three workers without starting it.
     *
     * @param image the image, which must be present in the Docker engine
     * @param directory a new or empty directory for all data
     * @param seed determines the order of the variants
     * @throws IOException if Docker is unreachable or does not have the image
     */
    public static ContainerTarget of(String image, Path directory, long seed) throws IOException {
        String obstacle = DockerEngine.unavailableReason();
        if (!obstacle.isEmpty()) {
            throw new IOException("no Docker engine answers (" + obstacle + "): start dockerd, or set DOCKER_HOST");
        }
        DockerEngine engine = new DockerEngine();
        if (!engine.hasImage(image)) {
            engine.close();
            throw new IOException("the engine has no image " + image + ": build it with docker/build.sh");
        }
        ContainerCluster cluster = new ContainerCluster(
                engine,
                "jangada-chaos-" + ProcessHandle.current().pid(),
                directory.toAbsolutePath(),
                new ContainerCluster.Config(image, 3, 3, 2));
        return new ContainerTarget(engine, cluster, seed);
    }

    @Override
    public String description() {
        return cluster.masters().size() + " masters and " + cluster.workers().size() + " workers in containers (engine "
                + engine.version() + ")";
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
        return ChaosTarget.allExcept(kinds(), "not supported for containers: use jangada chaos run");
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) throws Exception {
        ShuffledCycle<FaultVariant> deck = variantsByKind.get(fault.kind());
        if (deck == null) {
            return Optional.empty();
        }
        FaultVariant variant = deck.next();
        Optional<Injection> begun = variant.injector().begin(fault.random(), roles);
        if (begun.isPresent() && !variant.scenario().isEmpty()) {
            scenarios.merge(variant.scenario(), 1, Integer::sum);
        }
        return begun;
    }

    /** Lists each kind once per variant, so that a round uses every variant once. */
    @Override
    public List<FaultKind> round(Set<FaultKind> kinds) {
        return variantsByKind.entrySet().stream()
                .filter(deck -> kinds.contains(deck.getKey()))
                .flatMap(deck -> Collections.nCopies(deck.getValue().size(), deck.getKey()).stream())
                .toList();
    }

    /** Returns the fault kinds that containers support. */
    public Set<FaultKind> kinds() {
        return EnumSet.copyOf(variantsByKind.keySet());
    }

    /** Returns how often each scenario of the verification page was run, by scenario id. */
    public Map<String, Integer> scenarios() {
        return Collections.unmodifiableMap(scenarios);
    }

    @Override
    public List<String> findLeaks() throws IOException {
        return new ContainerLeakDetector(cluster).find();
    }

    @Override
    public void printStacksOfMasters() {
        for (String master : cluster.masters()) {
            cluster.engine().processes(cluster.container(master)).stream()
                    .filter(process -> process.command().contains("java "))
                    .forEach(process -> Signals.printStacks(process.pid()));
        }
    }

    @Override
    public void collectLogs(Path directory) throws IOException {
        cluster.collectLogs(directory);
    }

    /** Removes the containers and their network. */
    @Override
    public void close() throws IOException {
        cluster.close();
        engine.close();
    }
}
