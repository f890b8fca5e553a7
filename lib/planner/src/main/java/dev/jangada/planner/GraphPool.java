package dev.jangada.planner;

import dev.jangada.planner.check.Snapshot;
import dev.jangada.usercode.check.DefineEffects;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Keeps the graphs of one definition class and one set of arguments for later attempts, because {@code define} takes
 * longer than a small task. It holds no more graphs than were in use at one time. Thread-safe.
 *
 * <p>A graph is used again only if no code can tell it from a new one: {@code define} has no effect besides the graph,
 * and the graph has returned to its {@link Snapshot}. Otherwise, each use gets a new graph.
 */
public final class GraphPool {
    /** The proof costs about as much as this many calls of {@code define}, so a job of a few tasks does without it. */
    public static final int UNKEPT_GRAPHS = 8;

    private final Class<?> definition;
    private final Deque<Kept> idle = new ConcurrentLinkedDeque<>();

    /** All graphs of a definition are alike, so one that cannot be kept ends the search for others. */
    private volatile boolean hasGivenUp;

    /** Guarded by this. It stops counting after {@link #UNKEPT_GRAPHS}. */
    private int built;

    private record Kept(JobGraph graph, Snapshot snapshot) {}

    /** Creates an empty pool for a definition class. */
    public GraphPool(Class<?> definition) {
        this.definition = definition;
    }

    /**
     * Returns the source of the graphs of one attempt, whose thread owns it.
     *
     * @param define builds a new graph
     * @param prepare is applied to a graph before each use
     */
    public GraphSource borrower(Supplier<JobGraph> define, UnaryOperator<JobGraph> prepare) {
        return new Borrower(define, prepare);
    }

    /** Counts a new graph, and returns whether it may be kept. */
    private synchronized boolean keepsNext() {
        if (built == UNKEPT_GRAPHS) {
            hasGivenUp = !DefineEffects.onlyBuildsGraph(definition);
        }
        built = Math.min(built, UNKEPT_GRAPHS) + 1;
        return built > UNKEPT_GRAPHS && !hasGivenUp;
    }

    private final class Borrower implements GraphSource {
        private final Supplier<JobGraph> define;
        private final UnaryOperator<JobGraph> prepare;
        private final IdentityHashMap<JobGraph, Kept> borrowed = new IdentityHashMap<>();

        Borrower(Supplier<JobGraph> define, UnaryOperator<JobGraph> prepare) {
            this.define = define;
            this.prepare = prepare;
        }

        @Override
        public JobGraph get() {
            Kept kept = idle.pollFirst();
            if (kept != null) {
                borrowed.put(kept.graph(), kept);
                return prepare.apply(kept.graph());
            }
            JobGraph graph = define.get();
            if (keepsNext()) {
                Snapshot.of(graph)
                        .ifPresentOrElse(
                                snapshot -> borrowed.put(graph, new Kept(graph, snapshot)), () -> hasGivenUp = true);
            }
            return prepare.apply(graph);
        }

        @Override
        public void giveBack(JobGraph graph) {
            Kept kept = borrowed.remove(graph);
            if (kept == null) {
                return;
            } else if (kept.snapshot().restore()) {
                idle.addFirst(kept);
            } else {
                hasGivenUp = true;
            }
        }
    }
}
