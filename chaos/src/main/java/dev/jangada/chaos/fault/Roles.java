package dev.jangada.chaos.fault;

import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The roles of the nodes when a fault starts.
 *
 * @param leader the leader, if there is one
 * @param followers the other masters
 * @param workers all workers
 * @param busyWorkers the workers that are known to run an attempt
 */
public record Roles(Optional<String> leader, List<String> followers, List<String> workers, List<String> busyWorkers) {
    /** Copies the lists. */
    public Roles {
        followers = List.copyOf(followers);
        workers = List.copyOf(workers);
        busyWorkers = List.copyOf(busyWorkers);
    }

    /** Creates roles without knowing which workers are busy. */
    public Roles(Optional<String> leader, List<String> followers, List<String> workers) {
        this(leader, followers, workers, List.of());
    }

    /** Returns the description of a fault, with a note if it touches the leader. */
    public String explain(Injection injection) {
        return injection.description()
                + leader.filter(injection.impact().touched()::contains)
                        .map(id -> " (" + id + " was the leader)")
                        .orElse("");
    }

    /** Picks the leader half of the time, and otherwise a follower. */
    public String master(Random random) {
        boolean prefersLeader = random.nextBoolean();
        return follower(random)
                .filter(follower -> !prefersLeader || leader.isEmpty())
                .orElseGet(leader::orElseThrow);
    }

    /** Returns the leader, or a random master if there is no leader. */
    public String leaderOrMaster(Random random) {
        return leader.orElse(master(random));
    }

    /** Picks a random follower, or returns empty if there is none. */
    public Optional<String> follower(Random random) {
        return pick(followers, random);
    }

    /** Picks a random worker, a busy one if possible, or returns empty if there is none. */
    public Optional<String> worker(Random random) {
        return pick(busyWorkers.isEmpty() ? workers : busyWorkers, random);
    }

    /** Picks a master half of the time, and otherwise a worker. */
    public String node(Random random) {
        String master = master(random);
        return random.nextBoolean() ? master : worker(random).orElse(master);
    }

    /** Picks a random item, or returns empty if there is none. It draws one number in either case. */
    public static <T> Optional<T> pick(List<T> items, Random random) {
        int index = random.nextInt(1 << 16);
        return items.isEmpty() ? Optional.empty() : Optional.of(items.get(index % items.size()));
    }
}
