package dev.jangada.simulator;

import dev.jangada.core.lifecycle.JobState;
import java.util.List;

/** A state of a small model of a cluster with one job, which the {@link ModelChecker} explores. Immutable. */
interface Model {
    JobState jobState();

    /** Returns all states that one action can lead to. There are none once the job has ended. */
    List<? extends Model> next();

    /** Returns bytes that are equal for states with equivalent futures. */
    byte[] canonicalForm();
}
