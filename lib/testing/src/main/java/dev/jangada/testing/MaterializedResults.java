package dev.jangada.testing;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.transform.Pair;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the encoded results of a run's materialized nodes and the state of its current loop. Broadcast variables read
 * from it.
 */
final class MaterializedResults implements BroadcastValue.Context {
    private final JobGraph graph;
    private final SortedMap<String, Long> counters;
    private final IdentityHashMap<Node, List<Element>> results = new IdentityHashMap<>();
    private SortedMap<String, Long> countersAtIterationStart = new TreeMap<>();
    private int completedIterations;
    /** The id of the running loop, or {@link BroadcastValue#NO_LOOP}. */
    private int runningLoop = BroadcastValue.NO_LOOP;
    /** The number of the node whose function is being called. */
    private int caller = Integer.MAX_VALUE;

    private final WriteOnceStore writeOnceStore = new InMemoryWriteOnceStore();

    /**
     * An element of a materialized data set.
     *
     * @param place its input location, or null after a grouping or a join
     */
    record Element(
            LocalShuffle.EncodedPair encoded, @Nullable InputLocation place) {}

    /** Creates an empty instance. All tasks of the run add to {@code counters}. */
    MaterializedResults(JobGraph graph, SortedMap<String, Long> counters) {
        this.graph = graph;
        this.counters = counters;
    }

    @Nullable
    List<Element> get(Node node) {
        return results.get(node);
    }

    void put(Node node, List<Element> all) {
        results.put(node, all);
    }

    /** Begins an iteration after {@code done} completed ones, and drops the results of the loop body. */
    void begin(int done, Node.Loop loop, ProgramGraph program) {
        completedIterations = done;
        runningLoop = graph.number(loop.input());
        countersAtIterationStart = new TreeMap<>(counters);
        results.keySet().removeIf(node -> program.isIn(loop, node));
    }

    /** Leaves a loop. */
    void end(Node.Loop loop, ProgramGraph program) {
        begin(0, loop, program);
        runningLoop = BroadcastValue.NO_LOOP;
    }

    /** Sets the number of the node whose function runs next, and returns the previous number. */
    int setCaller(int node) {
        int previous = caller;
        caller = node;
        return previous;
    }

    /**
     * Hides a value from functions that were defined before it. On a cluster, their access would depend on the plan.
     */
    @Override
    public boolean isVisible(BroadcastValue<?> value) {
        return value.isVisibleIn(runningLoop) && value.definedBefore() <= caller;
    }

    @Override
    public int completedIterations() {
        return completedIterations;
    }

    @Override
    public long counterValue(String counter) {
        return counters.getOrDefault(counter, 0L) - countersAtIterationStart.getOrDefault(counter, 0L);
    }

    @Override
    public List<Object> elements(Node node) {
        List<Element> all = results.get(node);
        if (all == null) {
            throw BroadcastValue.notAvailable();
        }
        ElementTypes types = graph.typesOf(node);
        return all.stream().map(each -> decode(types, each.encoded())).toList();
    }

    @Override
    public WriteOnceStore writeOnceStore() {
        return writeOnceStore;
    }

    /** Encodes a record or a pair as it would be stored between steps. */
    static LocalShuffle.EncodedPair encode(ElementTypes types, Object element) {
        if (types.keyType().isEmpty()) {
            return new LocalShuffle.EncodedPair(new Utf8(), Encoding.encode(types.valueType(), element));
        }
        Type<Object> keyType = types.keyType().get();
        Pair pair = (Pair) element;
        return new LocalShuffle.EncodedPair(
                Encoding.encode(keyType, pair.key()), Encoding.encode(types.valueType(), pair.value()));
    }

    static Object decode(ElementTypes types, LocalShuffle.EncodedPair element) {
        Object value = LocalShuffle.decode(types.valueType(), element.value());
        return types.keyType()
                .<Object>map(keyType -> new Pair(LocalShuffle.decode(keyType, element.key()), value))
                .orElse(value);
    }
}
