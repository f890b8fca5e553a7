package dev.jangada.core.cause;

import dev.jangada.core.Limits;

/** Why finished work no longer matches a job that is resumed. */
public sealed interface ChangeReason {

    /** The CHECK task found a change of the code or the inputs, and described it. */
    record Found(String description) implements ChangeReason {
        public Found {
            description = Limits.truncate(description, Limits.REASON_LENGTH);
        }
    }

    /** The finished work has skipped more records than the new limit allows. */
    record TooManySkips(int limit) implements ChangeReason {}

    /** A join has split hot keys, and the job is now allowed to skip records. Such a job splits none. */
    record JoinSplitsHotKeys() implements ChangeReason {}
}
