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
    private final IdentityHashMap<Node, List<Shuffle.Encoded>> kept = new IdentityHashMap<>();
    private SortedMap<String, Long> before = new TreeMap<>();
    private int round;
    private final Notes notes = new MemoryNotes();

    /** With what all tasks count together. */
    Computed(JobGraph graph, SortedMap<String, Long> counters) {
        this.graph = graph;
        this.counters = counters;
    }

    @Nullable
    List<Shuffle.Encoded> get(Node node) {
        return kept.get(node);
    }

    void put(Node node, List<Shuffle.Encoded> all) {
        kept.put(node, all);
    }

    /** Begins a round, after so many, in which what the loop makes is made anew. */
    void begin(int done, Node.Loop loop, Program program) {
        round = done;
        before = new TreeMap<>(counters);
        kept.keySet().removeIf(node -> program.isIn(loop, node));
    }

    /** Ends the rounds of a loop. */
    void end(Node.Loop loop, Program program) {
        begin(0, loop, program);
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
        List<Shuffle.Encoded> all = kept.get(node);
        if (all == null) {
            throw JobValue.notThere();
        }
        Written types = graph.typesOf(node);
        return all.stream().map(each -> decode(types, each)).toList();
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
