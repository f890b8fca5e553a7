package dev.jangada.planner;

import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.GroupingOptions;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.SortOrder;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sort that {@code orderBy} asks for. Its nodes are created on first use, because a following {@code limit} needs
 * only the tagged records. Owned by the thread that calls {@code define}.
 */
final class PendingSort {

    private static final Utf8 NO_VALUE = Utf8.of("");

    private final GraphBuilder job;
    private final Node tagged;
    private final LazyType type;
    private final CallSite call = CallSite.current();
    private @Nullable Node sorted;

    /** The loop in whose body {@link #sorted} was created. The node cannot be used outside that body. */
    private int sortedLoop = BroadcastValue.NO_LOOP;

    PendingSort(GraphBuilder job, Node tagged, LazyType type) {
        this.job = job;
        this.tagged = tagged;
        this.type = type;
    }

    /** Returns the node of the records with their encoded sort keys. */
    Node tagged() {
        return tagged;
    }

    /** Returns the node of the sorted records. */
    Node sorted() {
        if (sorted == null || (sortedLoop != BroadcastValue.NO_LOOP && sortedLoop != job.loop())) {
            sortedLoop = job.loop();
            sorted = addNodes();
        }
        return sorted;
    }

    private Node addNodes() {
        LazyType keys = LazyType.of(new SortOrder.KeyType(type.type()));
        LazyType nothing = LazyType.of(Type.TEXT);
        Node pairs = new Node.Transformed(
                tagged, new Transform.ToPairs((record, out) -> out.emit(record, NO_VALUE), keys, nothing));
        job.nodes().add(pairs, Optional.of(keys), nothing, call);

        ReduceFunction<Object, Object, Object, Object> eachRecord =
                (key, copies, out) -> copies.forEach(copy -> out.emit(NO_VALUE, SortOrder.KeyType.record(key)));
        Node grouping = GroupingOptions.DEFAULT
                .partitionedBy(new Partitioning.ByRange())
                .group(pairs, keys.type(), nothing.type(), new Reduction.ByFunction(nothing, type, eachRecord, false));
        job.nodes().add(grouping, Optional.of(nothing), type, call);

        Node records = new Node.Transformed(grouping, Pair.VALUES);
        job.nodes().add(records, Optional.empty(), type, call);
        return records;
    }
}
