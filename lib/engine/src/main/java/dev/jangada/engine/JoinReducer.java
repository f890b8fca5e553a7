package dev.jangada.engine;

import dev.jangada.api.type.Type;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.engine.user.ValueFile;
import dev.jangada.planner.join.BuildValues;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinMatcher;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.join.SpillSpace;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.transform.StageClasses;
import java.util.List;

/**
 * Holds the right values of a key, and streams its left values past them. Each value is decoded at most once. A
 * template for {@link StageClasses}.
 */
final class JoinReducer implements GroupReducer {
    private static final List<Object> SOME_VALUE = List.of(true);
    private static final int CHECK_MASK = (1 << 4) - 1;

    private final ValueJoin.Kind kind;
    private final JoinMatcher matcher;
    private final Type.Decoder<Object> keys;
    private final Type.Decoder<Object> left;
    private final Type.Decoder<Object> right;
    private final FailureLatch latch;
    private final CancellationCheck cancellation;
    private final BuildValues build;
    private final SpillSpace space;
    private long matched;

    JoinReducer(
            ValueJoin.Kind kind,
            JoinMatcher matcher,
            Type.Decoder<Object> keys,
            Type.Decoder<Object> left,
            Type<Object> right,
            FailureLatch latch,
            TaskEnvironment environment) {
        this.kind = kind;
        this.matcher = matcher;
        this.keys = keys;
        this.left = left;
        this.right = TypedValues.copyingDecoder(right);
        this.build = new BuildValues(right);
        this.space = ValueFile.space(environment, latch);
        this.latch = latch;
        this.cancellation = environment.cancellation();
    }

    @Override
    public void reduce(GroupCursor groups) throws Exception {
        try {
            join(groups);
        } finally {
            build.reset();
        }
    }

    /** The first byte of a value names its side. A null key has no right values, because map tasks drop them. */
    private void join(GroupCursor groups) throws Exception {
        RecordCursor pair = groups.record();
        List<Object> found = build;
        boolean hasValue = GroupReducer.nextValue(groups, latch);
        for (;
                hasValue && Join.isRight(pair.bytes()[pair.valueOffset()]);
                hasValue = GroupReducer.nextValue(groups, latch)) {
            if (kind.usesRightValues()) {
                Object value = right.decode(pair.bytes(), pair.valueOffset() + 1, pair.valueLength() - 1);
                build.append(value, pair.valueLength(), space);
            } else {
                found = SOME_VALUE;
            }
        }
        if (!hasValue || (found.isEmpty() ? kind.ignoresUnmatched(JoinSide.LEFT) : kind == ValueJoin.Kind.ANTI)) {
            return;
        }
        Object key = keys.decode(groups.key(), 0, groups.keyLength());
        do {
            matcher.match(key, left.decode(pair.bytes(), pair.valueOffset() + 1, pair.valueLength() - 1), found);
            if ((++matched & CHECK_MASK) == 0) {
                checkCancellation();
            }
        } while (GroupReducer.nextValue(groups, latch));
    }

    private void checkCancellation() {
        try {
            cancellation.check();
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }
}
