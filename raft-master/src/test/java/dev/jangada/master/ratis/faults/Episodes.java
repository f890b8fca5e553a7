package dev.jangada.master.ratis.faults;

import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.ratis.faults.Network.Fate;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.protocol.v1.Reachability;
import dev.jangada.testsupport.Timeouts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.util.FileUtils;

/**
 * The faults of the seeded test. Most of them make masters change their roles while messages are on their way. Used by
 * one thread.
 */
final class Episodes {
    /** An election takes about a second. Without a leader after this time, an episode picks any master in its place. */
    private static final long LEADER_WAIT_MILLIS = 3_000;

    private final TestGroup group;
    private final MessageProxies proxies;
    private final Network network;
    private final List<String> masters;

    /** The master that is being replaced. It runs again when the replacement is finished. */
    private Optional<String> leaving = Optional.empty();

    /** The kinds of episode, with their weights in a schedule. */
    enum Kind {
        /** All messages are held until masters stand for election, and then arrive one at a time in a random order. */
        CONTESTED_ELECTION(8),
        /** The leader is cut off for long enough to need a snapshot. Its old messages then arrive. */
        DEPOSED_LEADER(3),
        /** A follower is cut off, and the messages that bring it up to date are delayed. */
        LAGGING_FOLLOWER(2),
        /** Single messages are dropped, delayed and reordered. */
        LOSSY_LINKS(2),
        /** The leadership is transferred while messages are late. */
        TRANSFER(2),
        /** A master handles nothing for a while. */
        PAUSE(2),
        /** A master crashes and restarts while its messages are on their way. */
        RESTART(2),
        /** A master is removed while messages are late, and joins again with an empty disk. */
        REPLACEMENT(1),
        /** The leader crashes while a follower lags, and the followers find its port closed. */
        DEAD_LEADER(2),
        /** Firewalls break the links of some followers to a healthy leader, and reject or drop their probes. */
        FALSE_EVIDENCE(3);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    /** An episode, and the seed of its choices. */
    record Episode(Kind kind, long seed) {}

    Episodes(TestGroup group, MessageProxies proxies) {
        this.group = group;
        this.proxies = proxies;
        this.network = proxies.network;
        this.masters = group.masters.stream().map(MasterAddress::id).toList();
    }

    static List<Episode> schedule(long seed, int length) {
        Random random = new Random(seed);
        List<Kind> weighted = Stream.of(Kind.values())
                .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
                .toList();
        return Stream.generate(() -> new Episode(pick(weighted, random), random.nextInt(1_000_000)))
                .limit(length)
                .toList();
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Lets time pass under the current rule. The faults have lengths, but no check depends on them. */
    private static void pass(long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    /** Runs an episode, and then ends its faults. */
    void run(Episode episode) throws Exception {
        Random random = new Random(episode.seed());
        for (long waited = 0; leader().isEmpty() && waited < LEADER_WAIT_MILLIS; waited += 20) {
            pass(20);
        }
        pass(random.nextInt(300));
        String leader = leader().map(node -> node.leadership().self()).orElse(masters.get(0));
        String follower = pick(masters.stream().filter(id -> !id.equals(leader)).toList(), random);
        String any = random.nextBoolean() ? leader : follower;
        switch (episode.kind()) {
            case CONTESTED_ELECTION -> contestElection(leader, follower, random);
            case DEPOSED_LEADER -> cutOff(leader, 3_500, random);
            case LAGGING_FOLLOWER -> cutOff(follower, 1_500, random);
            case LOSSY_LINKS -> disturb(2_000, random);
            case TRANSFER -> {
                disturb(100, random);
                leader().ifPresent(node -> {
                    var unused = node.transferLeadership(follower);
                });
                pass(1_000);
            }
            case PAUSE -> pause(any, 500 + random.nextInt(2_500));
            case RESTART -> restart(any, random);
            case REPLACEMENT -> beginReplacement(any, random);
            case DEAD_LEADER -> kill(leader, follower, random);
            case FALSE_EVIDENCE -> breakLinks(leader, random);
        }
        proxies.witnesses.removeFirewalls();
        network.heal();
    }

    private Optional<RatisNode> leader() {
        return group.running().values().stream()
                .filter(node -> node.leadership().leaderReady())
                .max(Comparator.comparingLong(node -> node.leadership().term()));
    }

    private void contestElection(String leader, String favored, Random random) {
        // Late answers keep the leader in office for a while after its requests have stopped arriving.
        long lag = random.nextInt(800);
        network.apply(message -> message.isReply() && message.to().equals(leader) ? Fate.after(lag) : Fate.PASS);
        pass(lag);
        network.apply(message -> Fate.HOLD);
        for (long waited = 0; candidates() < masters.size() / 2 + 1 && waited < 2_500; waited += 10) {
            pass(10);
        }
        // The leader and one candidate often do not hear each other, so that both go on while the others hear both.
        boolean isBridged = random.nextInt(3) > 0;
        Predicate<Message> mayArrive = message -> !(isBridged && message.touches(leader) && message.touches(favored));
        if (random.nextInt(3) > 0) {
            passPreVotes(favored, mayArrive);
            collideRequests(mayArrive, random);
        }
        releaseAtRandom(mayArrive, random);
    }

    /** Lets only the pre-votes of one candidate and their replies through, until it asks for votes. */
    private void passPreVotes(String candidate, Predicate<Message> mayArrive) {
        for (long waited = 0; waited < 1_500; waited += 5) {
            List<Message> waiting = network.waiting();
            if (waiting.stream().anyMatch(message -> message.kind() == Message.Kind.VOTE)) {
                return;
            }
            waiting.stream()
                    .filter(mayArrive)
                    .filter(message -> message.kind() == Message.Kind.PRE_VOTE)
                    .filter(message -> (message.isReply() ? message.to() : message.from()).equals(candidate))
                    .forEach(network::release);
            pass(5);
        }
    }

    /** Delivers the requests that change a role, in a random order and close together. */
    private void collideRequests(Predicate<Message> mayArrive, Random random) {
        List<Message> requests = new ArrayList<>(network.waiting().stream()
                .filter(mayArrive)
                .filter(message -> !message.isReply() && message.kind() != Message.Kind.PRE_VOTE)
                .toList());
        Collections.shuffle(requests, random);
        for (Message request : requests) {
            network.release(request);
            pass(random.nextInt(40));
        }
    }

    /** Delivers single messages. Each kind of message on each link gets a speed, which may be zero. */
    private void releaseAtRandom(Predicate<Message> mayArrive, Random random) {
        Map<List<Object>, Integer> speeds = new HashMap<>();
        ToIntFunction<Message> speed = message -> speeds.computeIfAbsent(
                List.of(message.from(), message.to(), message.kind(), message.isReply()),
                key -> pick(List.of(0, 1, 4, 16), random));
        for (int step = 0; step < 100; step++) {
            List<Message> choices = network.waiting().stream()
                    .filter(mayArrive)
                    .flatMap(message -> Collections.nCopies(speed.applyAsInt(message), message).stream())
                    .toList();
            if (!choices.isEmpty()) {
                network.release(pick(choices, random));
            }
            pass(random.nextInt(20));
        }
    }

    private long candidates() {
        return group.running().values().stream()
                .filter(node -> node.leadership().role() == Leadership.Role.CANDIDATE)
                .count();
    }

    private void cutOff(String master, int millis, Random random) {
        Fate fate = random.nextBoolean() ? Fate.HOLD : Fate.DROP;
        network.apply(message -> message.touches(master) ? fate : Fate.PASS);
        pass(millis + random.nextInt(1_000));
        network.heal();
        disturb(random.nextInt(1_500), random);
    }

    private void disturb(int millis, Random random) {
        Random fates = new Random(random.nextLong());
        int percent = 5 + random.nextInt(25);
        network.apply(message -> {
            if (fates.nextInt(100) >= percent) {
                return Fate.PASS;
            }
            return fates.nextInt(3) == 0 ? Fate.DROP : new Fate(fates.nextInt(1_200), fates.nextBoolean());
        });
        pass(millis);
    }

    /** Ratis needs the lock of the replica to handle any request, timeout or proposal. */
    private void pause(String master, int millis) {
        RatisNode node = group.running().get(master);
        if (node != null) {
            network.apply(message -> message.touches(master) ? Fate.HOLD : Fate.PASS);
            synchronized (node.division()) {
                pass(millis);
            }
        }
    }

    private void restart(String master, Random random) throws MasterStartException {
        if (!leaving.equals(Optional.of(master))) {
            disturb(300, random);
            group.crash(master);
            pass(random.nextInt(1_500));
            group.start(master, StartMode.RESTART);
            pass(500);
        }
    }

    private void kill(String leader, String lagging, Random random) throws MasterStartException {
        if (!leaving.equals(Optional.of(leader))) {
            network.apply(
                    message -> message.from().equals(leader) && message.to().equals(lagging) ? Fate.DROP : Fate.PASS);
            pass(random.nextInt(200));
            group.crash(leader);
            disturb(300 + random.nextInt(700), random);
            group.start(leader, StartMode.RESTART);
            pass(500);
        }
    }

    private void breakLinks(String leader, Random random) {
        List<String> followers = new ArrayList<>(
                masters.stream().filter(id -> !id.equals(leader)).toList());
        for (int round = 0; round < 3; round++) {
            Collections.shuffle(followers, random);
            // The first round has as many witnesses as possible that must not depose the leader.
            boolean isMinority = round == 0;
            int count = isMinority ? masters.size() / 2 : 1 + random.nextInt(followers.size());
            List<String> cut = List.copyOf(followers.subList(0, count));
            network.apply(
                    message -> message.from().equals(leader) && cut.contains(message.to()) ? Fate.HOLD : Fate.PASS);
            for (String follower : cut) {
                boolean rejects = isMinority || random.nextInt(3) > 0;
                Reachability result = rejects ? Reachability.CONNECTION_REFUSED : Reachability.NO_ANSWER;
                proxies.witnesses.firewall(follower, result);
                proxies.breakStreamsTo(follower);
            }
            pass(isMinority ? 400 : 150 + random.nextInt(200));
            network.heal();
            pass(random.nextInt(200));
        }
    }

    private void beginReplacement(String master, Random random) {
        if (leaving.isEmpty()) {
            leaving = Optional.of(master);
            disturb(100, random);
            leader().ifPresent(node -> {
                var unused = node.removeMaster(master);
            });
            pass(1_000);
        }
    }

    /**
     * Finishes the replacement that an episode has begun, whatever has become of it. Call it when no fault is in
     * effect.
     */
    void finishReplacement() throws Exception {
        if (leaving.isEmpty()) {
            return;
        }
        String master = leaving.get();
        String member = group.node(master).memberId();
        change(node -> !node.hasMember(member), node -> node.removeMaster(master));
        group.crash(master);
        FileUtils.deleteFully(group.directory(master));
        String successor = group.start(master, StartMode.JOIN).memberId();
        change(node -> node.hasMember(successor), node -> node.addMaster(group.address(master), successor));
        leaving = Optional.empty();
    }

    /** Repeats a change of the members until a leader has committed it. */
    private void change(Predicate<RatisNode> isDone, Function<RatisNode, CompletableFuture<Void>> change) {
        await().atMost(Timeouts.MEDIUM)
                .until(() -> leader().filter(node -> {
                            RaftConfiguration members = node.division().getRaftConf();
                            if (!members.getPreviousPeers().isEmpty()
                                    || members.getLogEntryIndex()
                                            > node.leadership().commitIndex()) {
                                return false;
                            }
                            if (isDone.test(node)) {
                                return true;
                            }
                            var unused = change.apply(node);
                            return false;
                        })
                        .isPresent());
    }
}
