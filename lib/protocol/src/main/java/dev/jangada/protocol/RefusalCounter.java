package dev.jangada.protocol;

import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.RefusedCalls;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts the calls that a process refuses, for its metrics and the cluster's events. Thread-safe. */
public final class RefusalCounter {
    private static final int EXAMPLE_LENGTH = 350;

    private final Map<String, Long> totals = new TreeMap<>();
    private final Map<String, RefusedCalls> unreported = new TreeMap<>();

    /**
     * Counts one refusal.
     *
     * @param reason a word from a fixed set; it must never come from the caller, because it becomes a metric label
     * @param example describes the caller, the call and the error
     */
    public synchronized void refused(String reason, String example) {
        totals.merge(reason, 1L, Long::sum);
        long before = unreported
                .getOrDefault(reason, RefusedCalls.getDefaultInstance())
                .getCount();
        String cut =
                example.substring(0, Math.min(example.length(), EXAMPLE_LENGTH)).replaceAll("\\p{Cntrl}", " ");
        unreported.put(
                reason,
                RefusedCalls.newBuilder()
                        .setReason(reason)
                        .setCount(before + 1)
                        .setExample(cut)
                        .build());
    }

    /** Returns the totals since the process started, by reason. */
    public synchronized Map<String, Long> totals() {
        return new TreeMap<>(totals);
    }

    /** Returns and clears the refusals since the last call. */
    public synchronized List<RefusedCalls> take() {
        List<RefusedCalls> taken = List.copyOf(unreported.values());
        unreported.clear();
        return taken;
    }

    /** Counts a refused call, unless the error is routine, such as a redirect to the leader. */
    public void refused(String what, ErrorDetail why) {
        boolean isNotable = switch (why.getCode()) {
            case UNAUTHENTICATED,
                    FORBIDDEN,
                    TOKEN_CONFLICT,
                    OUTPUT_IN_USE,
                    WRONG_CLUSTER,
                    INVALID,
                    LIMIT,
                    NO_SPACE,
                    DATA_LOSS,
                    SUPERSEDED,
                    OVERLOADED,
                    INTERNAL -> true;
            case NOT_LEADER,
                    NOT_READY,
                    UNKNOWN_JOB,
                    UNKNOWN_WORKER,
                    MISSING_ARTIFACT,
                    WRONG_STATE,
                    NOT_ELECTED,
                    ERROR_CODE_UNSPECIFIED,
                    UNRECOGNIZED -> false;
        };
        if (isNotable) {
            refused(why.getCode().name().toLowerCase(Locale.ROOT), what + ": " + why.getMessage());
        }
    }
}
