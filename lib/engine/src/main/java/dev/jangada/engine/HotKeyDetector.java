package dev.jangada.engine;

import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.io.IOException;
import java.util.Optional;

/**
 * Notices keys with so many values that their task may take longer than all others, and names them in the log of the attempt, where {@code
 * jangada logs} and {@code jobs explain} find them while it runs.
 */
final class HotKeyDetector implements Runnable {
    /** Begins the lines that the engine writes into the logs of attempts. */
    private static final String NOTICE = "jangada: ";

    private static final long FIRST_NOTICE_VALUES = 1_000_000;
    private static final int FACTOR = 10;

    /** Fewer values hold no task up. */
    private static final long MAX_ORDINARY_VALUES = 999;

    private final ShuffleSpec spec;
    private final GroupCursor groups;
    private long seen;
    private long recordsBefore;
    private long maxValues = MAX_ORDINARY_VALUES;
    private String largestKey = "";

    HotKeyDetector(ShuffleSpec spec, GroupCursor groups) {
        this.spec = spec;
        this.groups = groups;
    }

    /** A group begins. */
    void begin() {
        seen = FIRST_NOTICE_VALUES;
        groups.alarmAfter(FIRST_NOTICE_VALUES, this);
    }

    /** The group is done with. */
    void end() throws IOException, TaskException {
        while (groups.nextValue()) {
            // those that the reduce function has left count, too
        }
        long passed = groups.records();
        if (passed - recordsBefore > maxValues) {
            maxValues = passed - recordsBefore;
            largestKey = KeyText.of(spec.keyType(), groups.key(), 0, groups.keyLength());
        }
        recordsBefore = passed;
    }

    /** The key with most values, once all groups have ended, if it stands out. */
    Optional<ReduceResult.HotKey> hottest() {
        return largestKey.isEmpty() || maxValues < groups.records() / 4
                ? Optional.empty()
                : Optional.of(new ReduceResult.HotKey(largestKey, maxValues));
    }

    /** The group has many values. */
    @Override
    @SuppressWarnings("SystemOut") // which is the log of the attempt
    public void run() {
        System.err.printf(
                "%sthe key %s has %,d values and more, and one task gets them all%n",
                NOTICE, KeyText.of(spec.keyType(), groups.key(), 0, groups.keyLength()), seen);
        groups.alarmAfter(seen * (FACTOR - 1), this);
        seen *= FACTOR;
    }
}
