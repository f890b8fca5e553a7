package dev.jangada.chaos.check;

import dev.jangada.chaos.fault.Roles;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.MastersStatus.Master;
import dev.jangada.client.WorkerStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.protocol.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Checks the health of a cluster through the client API. Thread-safe. */
public final class HealthProbe {
    private static final Duration CALL_TIMEOUT = Duration.ofMillis(1_500);

    /** Each wait opens a new TLS connection, which can take seconds on a busy machine. */
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(6);

    private static final long POLL_MILLIS = 250;
    private static final Set<String> ACTIVE_ROLES = Set.of("LEADER", "FOLLOWER");

    private final String addresses;
    private final List<String> masters;
    private final List<String> workers;

    /**
     * Creates a probe for a cluster with the given nodes.
     *
     * @param addresses the addresses of the masters
     * @param masters the ids of the masters
     * @param workers the ids of the workers
     */
    public HealthProbe(String addresses, List<String> masters, List<String> workers) {
        this.addresses = addresses;
        this.masters = List.copyOf(masters);
        this.workers = List.copyOf(workers);
    }

    private Jangada connect() {
        return Jangada.connect(addresses, HEALTH_TIMEOUT);
    }

    /**
     * Returns the status of the masters, from the master that knows the most recent leader. It is empty if no master
     * answers.
     */
    public Optional<MastersStatus> masters() {
        MasterAddresses all = MasterAddresses.parse(addresses);
        List<MastersStatus> views = new ArrayList<>();
        for (HostPort address : all.addresses()) {
            Optional<MastersStatus> view = masters(new MasterAddresses(List.of(address), all.security()));
            if (view.filter(HealthProbe::isComplete).isPresent()) {
                return view;
            }
            view.ifPresent(views::add);
        }
        return views.stream()
                .max(Comparator.comparingLong(
                        status -> leader(status).map(Master::term).orElse(0L)));
    }

    /**
     * Returns whether this view has a leader and a current role for every master, so that no other master needs to be
     * asked.
     */
    private static boolean isComplete(MastersStatus view) {
        return leader(view).isPresent()
                && view.masters().stream().allMatch(master -> master.alive() && ACTIVE_ROLES.contains(master.role()));
    }

    private static Optional<MastersStatus> masters(MasterAddresses one) {
        try (Jangada client = Jangada.connect(one.toString(), CALL_TIMEOUT)) {
            return Optional.of(client.mastersWithHashes());
        } catch (JangadaException e) {
            return Optional.empty(); // The master is down or unreachable.
        }
    }

    private static Optional<Master> leader(MastersStatus status) {
        return status.masters().stream()
                .filter(master -> master.role().equals("LEADER") && master.alive())
                .max(Comparator.comparingLong(Master::term));
    }

    /** Returns the current roles. If several masters claim to be the leader, the one with the highest term counts. */
    public Roles roles() {
        Optional<String> leader = masters().flatMap(HealthProbe::leader).map(Master::id);
        List<String> followers = new ArrayList<>(masters);
        leader.ifPresent(followers::remove);
        return new Roles(leader, followers, workers);
    }

    /** Returns a short description of each problem. The list is empty if the cluster is healthy. */
    public List<String> problems() {
        return awaitHealthy(Duration.ZERO);
    }

    private List<String> problems(Jangada client) {
        List<String> missing = new ArrayList<>();
        try {
            Map<String, String> roles = client.masters().masters().stream()
                    .collect(Collectors.toMap(Master::id, master -> master.alive() ? master.role() : "CLOSED"));
            masters.stream()
                    .filter(master -> !ACTIVE_ROLES.contains(roles.getOrDefault(master, "UNKNOWN")))
                    .forEach(master -> missing.add(master + " is " + roles.getOrDefault(master, "UNKNOWN")));
            if (!roles.containsValue("LEADER")) {
                missing.add("there is no leader");
            }
            Set<String> attached = client.workers().stream()
                    .filter(worker -> worker.attached() && worker.state().equals("ACTIVE"))
                    .map(WorkerStatus::id)
                    .collect(Collectors.toSet());
            workers.stream()
                    .filter(worker -> !attached.contains(worker))
                    .forEach(worker -> missing.add(worker + " is not connected to the leader"));
        } catch (JangadaException e) {
            missing.add(String.valueOf(e.getMessage()));
        }
        return missing;
    }

    /**
     * Waits until the cluster is healthy.
     *
     * @return the problems that remain at the timeout; empty if the cluster is healthy
     */
    public List<String> awaitHealthy(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        List<String> missing = List.of();
        try (Jangada client = connect()) {
            missing = problems(client);
            while (!missing.isEmpty() && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                missing = problems(client);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return missing;
    }
}
