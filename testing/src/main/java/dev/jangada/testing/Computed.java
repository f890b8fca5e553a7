package dev.jangada.testing;

import dev.jangada.api.Notes;
import dev.jangada.api.Type;
import dev.jangada.api.Utf8;
import dev.jangada.api.plan.JobGraph;
import dev.jangada.api.plan.JobValue;
import dev.jangada.api.plan.Node;
import dev.jangada.api.plan.Pair;
import dev.jangada.api.plan.Written;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps what a run has computed so far, encoded, and knows in which round of a loop it is. */
final class Computed implements JobValue.Origin {
    private final JobGraph graph;
    private final SortedMap<String, Long> counters;
    private final IdentityHashMap<Node, List<Element>> kept = new IdentityHashMap<>();
    private SortedMap<String, Long> before = new TreeMap<>();
    private int round;
    /** The loop whose rounds are running, as {@link JobValue#loop} names it. */
    private int running = JobValue.NO_LOOP;
    /** The number of the node whose function is being called. */
    private int caller = Integer.MAX_VALUE;

    private final Notes notes = new MemoryNotes();

    /**
     * An element of a data set that is kept.
     *
     * @param place its location in an input; null once it has been grouped or joined
     */
    record Element(Shuffle.Encoded encoded, @Nullable Place place) {}

    /** With what all tasks count together. */
    Computed(JobGraph graph, SortedMap<String, Long> counters) {
        this.graph = graph;
        this.counters = counters;
    }

    @Nullable
    List<Element> get(Node node) {
        return kept.get(node);
    }

    void put(Node node, List<Element> all) {
        kept.put(node, all);
    }

    /** Begins a round, after so many, in which what the loop makes is made anew. */
    void begin(int done, Node.Loop loop, Program program) {
        round = done;
        running = graph.number(loop.input());
        before = new TreeMap<>(counters);
        kept.keySet().removeIf(node -> program.isIn(loop, node));
    }

    /** Ends the rounds of a loop. */
    void end(Node.Loop loop, Program program) {
        begin(0, loop, program);
        running = JobValue.NO_LOOP;
    }

    /** Notes the number of the node whose function is called from now on, and returns the previous one. */
    int setCaller(int node) {
        int previous = caller;
        caller = node;
        return previous;
    }

    /** A cluster may have a value for a function that was defined before it, but that depends on the plan. */
    @Override
    public boolean isVisible(JobValue<?> value) {
        return value.isVisibleIn(running) && value.definedBefore() <= caller;
    }

    @Override
    public int round() {
        return round;
    }

    @Override
    public long counted(String counter) {
        return counters.getOrDefault(counter, 0L) - before.getOrDefault(counter, 0L);
    }

    @Override
    public List<Object> all(Node node) {
        List<Element> all = kept.get(node);
        if (all == null) {
            throw JobValue.notThere();
        }
        Written types = graph.typesOf(node);
        return all.stream().map(each -> decode(types, each.encoded())).toList();
    }

    @Override
    public Notes notes() {
        return notes;
    }

    /** A record or a pair as it is between steps. */
    static Shuffle.Encoded encode(Written types, Object element) {
        if (types.keyType().isEmpty()) {
            return new Shuffle.Encoded(new Utf8(), Shuffle.encode(types.valueType(), element));
        }
        Type<Object> keyType = types.keyType().get();
        Pair pair = (Pair) element;
        return new Shuffle.Encoded(
                Shuffle.encode(keyType, pair.key()), Shuffle.encode(types.valueType(), pair.value()));
    }

    static Object decode(Written types, Shuffle.Encoded element) {
        Object value = Shuffle.decode(types.valueType(), element.value());
        return types.keyType()
                .<Object>map(keyType -> new Pair(Shuffle.decode(keyType, element.key()), value))
                .orElse(value);
    }
}
