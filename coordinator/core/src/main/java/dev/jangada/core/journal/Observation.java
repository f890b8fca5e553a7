package dev.jangada.core.journal;

import dev.jangada.core.Limits;
import java.util.List;

/**
 * Something that the leader has seen outside the replicated state, and proposes for the journal. The constructors
 * truncate all text, so each observation has a bounded size.
 */
public sealed interface Observation {

    /** Returns the kind of its journal entry. */
    default EventKind kind() {
        return EventKind.OPERATION;
    }

    /** Returns the subject of its journal entry, as in {@link ClusterEvent#subject}. */
    String subject();

    private static String name(String text) {
        return Limits.truncate(text, Limits.LOCATION_LENGTH);
    }

    private static List<String> names(List<String> all) {
        return all.stream()
                .limit(Limits.MASTERS_PER_EVENT)
                .map(Observation::name)
                .toList();
    }

    /**
     * The console has diagnosed a problem.
     *
     * @param diagnosis what the console showed at that time
     */
    record ProblemBegan(EventKind kind, String subject, String diagnosis) implements Observation {
        public ProblemBegan {
            subject = name(subject);
            diagnosis = Limits.truncate(diagnosis, Limits.REASON_LENGTH);
        }
    }

    /** The console no longer finds a problem. */
    record ProblemEnded(EventKind kind, String subject) implements Observation {
        public ProblemEnded {
            subject = name(subject);
        }
    }

    /**
     * A master or a worker has refused calls within the last minute.
     *
     * @param reason a word from a small set, such as {@code limit}
     * @param example the last of the calls, with its error
     */
    record CallsRefused(String subject, String reason, long count, String example) implements Observation {
        public CallsRefused {
            subject = name(subject);
            reason = name(reason);
            example = Limits.truncate(example, Limits.REASON_LENGTH);
        }

        @Override
        public EventKind kind() {
            return EventKind.CALL_REFUSED;
        }
    }

    /**
     * A majority of the masters had no leader before the current one.
     *
     * @param millis for how long; 0 if no master ran all that time
     * @param masters those that were down or unreachable
     */
    record Outage(long millis, List<String> masters) implements Observation {
        public Outage {
            masters = names(masters);
        }

        @Override
        public EventKind kind() {
            return EventKind.NO_LEADER;
        }

        @Override
        public String subject() {
            return "master";
        }
    }

    /** The members of the Raft group have changed. */
    record MastersChanged(List<String> from, List<String> to) implements Observation {
        public MastersChanged {
            from = names(from);
            to = names(to);
        }

        @Override
        public String subject() {
            return "master";
        }
    }

    /**
     * The leader was asked to transfer its leadership.
     *
     * @param user empty on a cluster without certificates
     * @param to empty if any other master will do
     */
    record TransferRequested(String leader, String user, String to) implements Observation {
        public TransferRequested {
            leader = name(leader);
            user = name(user);
            to = name(to);
        }

        @Override
        public String subject() {
            return "master/" + leader;
        }
    }

    /** The leader is shutting down, and transfers its leadership. */
    record LeaderStopping(String leader) implements Observation {
        public LeaderStopping {
            leader = name(leader);
        }

        @Override
        public String subject() {
            return "master/" + leader;
        }
    }

    /** An operator has revoked the certificates of {@code holder}, such as {@code user/ana}. */
    record Revoked(String user, String holder) implements Observation {
        public Revoked {
            user = name(user);
            holder = name(holder);
        }

        @Override
        public String subject() {
            return "";
        }
    }
}
