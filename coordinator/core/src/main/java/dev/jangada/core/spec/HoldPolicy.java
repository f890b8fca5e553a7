package dev.jangada.core.spec;

/**
 * Determines whether a job that fails is held, so that it can be resumed.
 *
 * @param afterMillis the time since the job's start from which a failure holds it
 * @param forMillis how long the job is held before it is cleaned up; 0 if it is never held
 */
public record HoldPolicy(long afterMillis, long forMillis) {
    /** A job that fails within a minute is cheaper to run again. A day covers a job that fails overnight. */
    public static final HoldPolicy DEFAULT = new HoldPolicy(60_000, 24 * 3_600_000L);
}
