package dev.jangada.master.ratis.faults;

import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.EarlyElection.Testimony;
import dev.jangada.master.replication.MemberIds;
import dev.jangada.protocol.v1.Reachability;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Gives the masters true and false evidence of a leader's death, and checks from their messages what they make of it.
 * Guarded by this object's lock.
 */
final class Witnesses {
    private final int size;
    private final Map<String, Reachability> firewalls = new HashMap<>();

    /** The latest term in which a probe of each master was refused. */
    private final Map<String, Long> refusedIn = new HashMap<>();

    private final Map<MasterInTerm, TermIndex> testimonies = new HashMap<>();

    /** The masters that may end a term without evidence: after a pre-vote, a transfer or a failed election. */
    private final Set<MasterInTerm> entitled = new HashSet<>();

    private final Set<MasterInTerm> earlyElections = new HashSet<>();
    private final List<String> violations = new ArrayList<>();

    private record MasterInTerm(String master, long term) {}

    Witnesses(int size) {
        this.size = size;
    }

    /** Answers the probes of a group, whose proxies would accept a connection for a master that has crashed. */
    void serve(TestGroup group) {
        group.probeWith((master, target) -> {
            Map<String, RatisNode> running = group.running();
            RatisNode node = running.get(master);
            long term =
                    node == null ? Long.MAX_VALUE : node.division().getInfo().getCurrentTerm();
            return probe(master, term, running.containsKey(target));
        });
    }

    private synchronized Reachability probe(String master, long term, boolean targetRuns) {
        Reachability result =
                firewalls.getOrDefault(master, targetRuns ? Reachability.REACHED : Reachability.CONNECTION_REFUSED);
        if (result == Reachability.CONNECTION_REFUSED) {
            refusedIn.put(master, term);
        }
        return result;
    }

    /** Gives all probes of a master this result. */
    synchronized void firewall(String master, Reachability result) {
        firewalls.put(master, result);
    }

    synchronized void removeFirewalls() {
        firewalls.clear();
    }

    synchronized void testified(Testimony testimony) {
        agreed(testimony);
        String master = MemberIds.master(testimony.witness());
        if (refusedIn.getOrDefault(master, 0L) < testimony.term()) {
            violations.add(master + " testifies in term " + testimony.term() + " without a refusal");
        }
    }

    /** Records the testimony in a reply, which can be of a later term than its evidence. The shortest log counts. */
    synchronized void agreed(Testimony testimony) {
        testimonies.merge(
                new MasterInTerm(MemberIds.master(testimony.witness()), testimony.term()),
                TermIndex.valueOf(testimony.lastTerm(), testimony.lastIndex()),
                BinaryOperator.minBy(TermIndex::compareTo));
    }

    synchronized boolean hasTestified(String master, long term) {
        return testimonies.containsKey(new MasterInTerm(master, term));
    }

    synchronized void handedOver(String successor, long term) {
        entitled.add(new MasterInTerm(successor, term));
    }

    synchronized void asked(String candidate, RequestVoteRequestProto vote) {
        MasterInTerm ended = new MasterInTerm(candidate, vote.getCandidateTerm() - 1);
        boolean isFirst = entitled.add(new MasterInTerm(candidate, vote.getCandidateTerm()));
        if (vote.getPreVote() || !isFirst || entitled.contains(ended)) {
            return;
        }
        earlyElections.add(ended);
        TermIndex own = TermIndex.valueOf(vote.getCandidateLastEntry());
        long supporters = testimonies.entrySet().stream()
                .filter(other ->
                        other.getKey().term() == ended.term() && !other.getKey().equals(ended))
                .filter(other -> other.getValue().compareTo(own) <= 0)
                .count();
        if (2 * (supporters + 1) <= size) {
            violations.add(candidate + " ends term " + ended.term() + " with " + supporters
                    + " other witnesses that could vote for it");
        }
    }

    synchronized int earlyElections() {
        return earlyElections.size();
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }
}
