package dev.jangada.planner;

/** Supplies the graphs of one job to the tasks of one thread. */
@FunctionalInterface
public interface GraphSource {
    /** Returns a graph that is as {@code define} has left it, and that nothing else uses. */
    JobGraph get();

    /**
     * Offers a graph to a later task, after work that has succeeded. The caller must not use the graph or its steps
     * afterwards. A graph that is not given back is never used again.
     */
    default void giveBack(JobGraph graph) {}
}
