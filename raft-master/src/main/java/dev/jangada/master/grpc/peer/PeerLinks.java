package dev.jangada.master.grpc.peer;

import dev.jangada.protocol.v1.PeerLink;
import dev.jangada.protocol.v1.Reachability;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Records the result of this master's latest call to each other master. Times are monotonic. Guarded by this object's
 * lock.
 */
final class PeerLinks {
    private final Map<String, Link> links = new TreeMap<>();

    /** {@code sinceNanos} is the end of the first call in the current series of successes or of failures. */
    private record Link(Reachability result, long startedNanos, long sinceNanos) {}

    /** Records the result of a call, unless the result of a later call is already known. */
    synchronized void record(String master, Reachability result, long startedNanos, long endedNanos) {
        Link last = links.get(master);
        if (last == null || startedNanos - last.startedNanos >= 0) {
            boolean continues =
                    last != null && (last.result == Reachability.REACHED) == (result == Reachability.REACHED);
            links.put(master, new Link(result, startedNanos, last != null && continues ? last.sinceNanos : endedNanos));
        }
    }

    /** Returns whether the latest call to {@code master} timed out, in which case the next one probably will too. */
    synchronized boolean isSilent(String master) {
        Link link = links.get(master);
        return link != null && link.result == Reachability.NO_ANSWER;
    }

    /** Returns the links to {@code members}, and forgets the others. */
    synchronized List<PeerLink> describe(Collection<String> members, long nowNanos) {
        links.keySet().retainAll(members);
        return links.entrySet().stream()
                .map(each -> PeerLink.newBuilder()
                        .setMaster(each.getKey())
                        .setReachability(each.getValue().result)
                        .setAgeMillis(millis(nowNanos - each.getValue().startedNanos))
                        .setHeldMillis(millis(nowNanos - each.getValue().sinceNanos))
                        .build())
                .toList();
    }

    private static long millis(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
    }
}
