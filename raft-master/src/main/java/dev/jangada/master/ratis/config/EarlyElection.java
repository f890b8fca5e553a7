package dev.jangada.master.ratis.config;

import dev.jangada.protocol.v1.Reachability;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a follower stands for election before its timeout, because the leader's process has ended.
 *
 * <p>A follower is a <i>witness</i> once the leader's stream has ended and its port has refused a connection, until it
 * hears the leader again. Witnesses tell each other where their logs end. If they are a majority, the one with the most
 * complete log stands. It skips the pre-vote, for which the testimony is a substitute. The election itself is the usual
 * one, so wrong evidence costs a term at most.
 *
 * <p>No time here depends on {@code --timeout-scale}. The caller supplies the time. Not thread-safe.
 */
public final class EarlyElection {
    /**
     * How long a majority waits for the other followers. Without it, in a group of five:
     *
     * <ol>
     *   <li>m2 hears from m3 and m4 first, and has the best log of the three. So has m5.
     *   <li>Both stand, and get two votes each. The next election waits for a timeout.
     * </ol>
     */
    public static final Duration WITNESS_TIMEOUT = Duration.ofMillis(100);

    /** A witness that hears the leader again tells nobody, so its testimony must expire. */
    static final Duration VALIDITY = Duration.ofSeconds(1);

    private static final Comparator<Testimony> BEST_FIRST = Comparator.comparingLong(Testimony::lastTerm)
            .thenComparingLong(Testimony::lastIndex)
            .reversed()
            .thenComparing(Testimony::witness);

    private final Map<String, Received> others = new HashMap<>();
    private Evidence evidence = Evidence.NONE;
    private long term;
    private long changedNanos;

    /** What this follower itself knows about the leader of {@link #term}. */
    private enum Evidence {
        NONE,
        STREAM_ENDED,
        PORT_REFUSED
    }

    /**
     * A member's statement that it has found the leader of {@code term} gone.
     *
     * @param lastTerm the term of the last entry of its log
     * @param lastIndex the index of that entry
     */
    public record Testimony(String witness, long term, long lastTerm, long lastIndex) {}

    private record Received(Testimony testimony, long atNanos) {}

    /** Records a request of the leader of {@code leaderTerm}, which refutes all evidence. */
    public void heard(long leaderTerm) {
        term = leaderTerm;
        evidence = Evidence.NONE;
        others.clear();
    }

    /** Records the end of the stream on which the leader was last heard. A proxy can cause that too. */
    public void streamEnded() {
        evidence = Evidence.STREAM_ENDED;
    }

    /** Returns whether a probe of the port of the leader of {@code leaderTerm} could make this follower a witness. */
    public boolean needsProbe(long leaderTerm) {
        return evidence == Evidence.STREAM_ENDED && term == leaderTerm;
    }

    /** Records the result of a probe, and returns whether it has made this follower a witness. */
    public boolean probed(long leaderTerm, Reachability port, long nowNanos) {
        if (!needsProbe(leaderTerm) || port != Reachability.CONNECTION_REFUSED) {
            return false;
        }
        evidence = Evidence.PORT_REFUSED;
        changedNanos = nowNanos;
        return true;
    }

    /** Returns whether this follower has found the leader of {@code leaderTerm} gone. */
    public boolean isWitness(long leaderTerm) {
        return evidence == Evidence.PORT_REFUSED && term == leaderTerm;
    }

    /** Records the testimony of another member. A follower that becomes a witness later asks for it again. */
    public void told(Testimony testimony, long nowNanos) {
        if (isWitness(testimony.term())) {
            others.put(testimony.witness(), new Received(testimony, nowNanos));
            changedNanos = nowNanos;
        }
    }

    /**
     * Returns whether this follower should stand now. The answer can change after each event, and
     * {@link #WITNESS_TIMEOUT} later.
     *
     * @param own describes this follower
     * @param members all members, with the leader
     */
    public boolean shouldStand(Testimony own, Set<String> members, long nowNanos) {
        if (!isWitness(own.term()) || !members.contains(own.witness())) {
            return false;
        }
        List<Testimony> agreeing = others.values().stream()
                .filter(received -> nowNanos - received.atNanos() < VALIDITY.toNanos())
                .map(Received::testimony)
                .filter(other -> members.contains(other.witness()))
                .toList();
        int witnesses = agreeing.size() + 1;
        // Otherwise a firewall that rejects the link of one follower would let it depose a healthy leader.
        boolean isMajority = 2 * witnesses > members.size();
        // A witness with a longer log would refuse its vote.
        boolean isBest = agreeing.stream().allMatch(other -> BEST_FIRST.compare(own, other) < 0);
        boolean isSettled = witnesses >= members.size() - 1 || nowNanos - changedNanos >= WITNESS_TIMEOUT.toNanos();
        return isMajority && isBest && isSettled;
    }
}
