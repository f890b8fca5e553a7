package dev.jangada.planner.aggregate;

import dev.jangada.api.text.ByteSink;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The state of an {@link Aggregation} for one key at a time. Owned by one thread. */
public final class OneGroup {
    final GroupStates states;
    final long[] state;
    private final Aggregation.Finisher finisher;
    private final boolean hasSeveralResults;

    /** The column that holds the form of the key, or -1. */
    private final int formColumn;

    OneGroup(GroupStates states, Aggregation.Finisher finisher, boolean keepsKeyForms, List<AggregateColumn> columns) {
        this.states = states;
        this.state = new long[states.width()];
        this.finisher = finisher;
        this.hasSeveralResults = columns.get(0).kind() == AggregateColumn.Kind.TOP;
        this.formColumn = keepsKeyForms ? columns.size() - 1 : -1;
    }

    /** Starts the next key. */
    public void clear() {
        Arrays.fill(state, 0);
        states.clear();
    }

    /** Adds an encoded partial result. The exceptions of a user's function pass through unchanged. */
    public void merge(byte[] bytes, int offset, int length) throws Exception {
        states.merge(state, new PartialResult(bytes, offset, length));
    }

    /** Encodes the state as {@link GroupStates#write} does, and returns whether the rest needs another call. */
    public boolean write(ByteSink out) throws Exception {
        return states.write(state, 0, out);
    }

    /** Returns the key of the results, given the decoded one. It differs if equal keys may have several forms. */
    public Object form(Object key) throws Exception {
        return formColumn >= 0 && key != null ? Objects.requireNonNull(result(formColumn, Object.class)) : key;
    }

    /** Returns the result for the {@link #form} of a key. */
    public Object finish(Object form) throws Exception {
        return finisher.finish(form, this);
    }

    /** Returns whether the result of {@link #finish} is a list, each of whose values forms a pair with the key. */
    public boolean hasSeveralResults() {
        return hasSeveralResults;
    }

    @Nullable
    Object result(int column, Class<?> component) throws Exception {
        return states.result(state, column, component);
    }
}
