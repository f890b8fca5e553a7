package dev.jangada.planner.graph;

/**
 * A job definition that states the code of its operators with {@link CallSite#withCode}. That
 * code also covers the job's shipped files.
 */
public interface StatedCode {
    /** Returns whether the graph and the stated code reflect an argument. Any other may affect every operator. */
    boolean covers(String argument);
}
