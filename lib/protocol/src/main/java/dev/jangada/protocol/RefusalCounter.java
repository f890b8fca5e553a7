package dev.jangada.protocol;

import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.RefusedCalls;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts the calls that a process refuses, for its metrics and for the cluster's events. Thread-safe. */
public final class RefusalCounter {
    private static final int EXAMPLE_LENGTH = 350;

    private final Map<String, Long> totals = new TreeMap<>();
    private final Map<String, RefusedCalls> unreported = new TreeMap<>();

    /**
     * Counts one.
     *
     * @param reason a word of a set that the code fixes; never one that a caller chooses
     * @param example who asked what, and why it was refused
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

    /** All since the start, by reason. */
    public synchronized Map<String, Long> totals() {
        return new TreeMap<>(totals);
    }

    /** Those since the last call. */
    public synchronized List<RefusedCalls> take() {
        List<RefusedCalls> taken = List.copyOf(unreported.values());
        unreported.clear();
        return taken;
    }

    /** Counts a refusal of {@code what}, unless it is part of the usual way of things, such as that another master leads. */
    public void refused(String what, ErrorDetail why) {
        boolean isNotable = switch (why.getCode()) {
            case UNAUTHENTICATED,
                    FORBIDDEN,
                    TOKEN_CONFLICT,
                    OUTPUT_IN_USE,
                    WRONG_CLUSTER,
                    INVALID,
                    LIMIT,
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
                    ERROR_CODE_UNSPECIFIED,
                    UNRECOGNIZED -> false;
        };
        if (isNotable) {
            refused(why.getCode().name().toLowerCase(Locale.ROOT), what + ": " + why.getMessage());
        }
    }
}
