package dev.jangada.chaos.fault;

import java.time.Duration;
import java.util.Set;

/**
 * The two ways in which a cloud reclaims a worker's machine, and what each of them may cost. Healing starts the worker
 * again. A worker deletes its old outputs when it starts, so that is equivalent to a new machine.
 */
public final class Preemption {
    /** The worker that a chaos run starts with {@code --preemptible}. All others are ordinary workers. */
    public static final String WORKER = "w1";

    /** The environment variable that makes a worker preemptible. */
    public static final String VARIABLE = "JANGADA_PREEMPTIBLE";

    /** The time between SIGTERM and SIGKILL. It exceeds a worker's default drain grace period of 30 s. */
    public static final Duration NOTICE = Duration.ofSeconds(45);

    private Preemption() {}

    /** Describes a worker that was given notice. It has stored its outputs, so the fault explains no loss. */
    public static Injection withNotice(String worker, ActiveFault.Healing restart) {
        return new ActiveFault(
                "preemption of " + worker + " with notice",
                new Impact(Set.of(), Set.of(worker), false, false),
                restart);
    }

    /**
     * Describes a preemptible worker that was killed. The outputs that it had not stored yet are lost. A step ends only
     * when they are stored, so the fault explains no rollback.
     */
    public static Injection withoutNotice(String worker, ActiveFault.Healing restart) {
        return new ActiveFault(
                "preemption of " + worker + " without notice",
                new Impact(Set.of(worker), Set.of(worker), false, false),
                restart);
    }
}
