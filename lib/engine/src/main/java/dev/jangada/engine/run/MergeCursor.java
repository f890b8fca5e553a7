package dev.jangada.engine.run;

import dev.jangada.common.KeyBytes;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.List;

/**
 * Merges sorted cursors with a loser tree. The merge is stable: equal keys are returned in the order of the cursors,
 * and in their original order within a cursor.
 *
 * <p>Each inner node of the tree holds the loser of its match (Knuth, vol. 3, 5.4.1). Advancing replays one path with
 * one comparison on each level. The first 8 bytes of the keys are cached in the nodes and decide nearly all
 * comparisons. These comparisons are branch-free because their outcome is unpredictable.
 */
public final class MergeCursor extends RecordCursor {

    /** The word of an exhausted input. A real key can have the same word. */
    private static final long EXHAUSTED = -1;

    private final RecordCursor[] inputs;
    private final boolean[] exhausted;
    /** Node 0 holds the winner. Node i (from 1) holds the loser of a match and has the children 2i and 2i + 1. */
    private final int[] tree;
    /** The first key word of the input at each inner node. */
    private final long[] words;

    private boolean started;

    private MergeCursor(List<? extends RecordCursor> inputs) {
        this.inputs = inputs.toArray(new RecordCursor[0]);
        this.exhausted = new boolean[this.inputs.length];
        this.tree = new int[this.inputs.length];
        this.words = new long[this.inputs.length];
    }

    /** Merges cursors that have not been advanced yet. A single cursor is returned unchanged. */
    public static RecordCursor of(List<? extends RecordCursor> inputs) {
        return inputs.size() == 1 ? inputs.get(0) : new MergeCursor(inputs);
    }

    @Override
    public boolean advance() throws IOException, TaskException {
        if (inputs.length == 0) {
            return false;
        }
        if (started) {
            int winner = tree[0];
            exhausted[winner] = !inputs[winner].advance();
            if (inputs[winner].isRepeated && !exhausted[winner]) {
                copyPositionFrom(inputs[winner]); // The input won with this key before, so it wins again.
                return true;
            }
            replay(winner);
        } else {
            started = true;
            for (int i = 0; i < inputs.length; i++) {
                exhausted[i] = !inputs[i].advance();
            }
            tree[0] = build(1);
        }
        return show(tree[0]);
    }

    /** Plays the matches below a node and returns their winner. */
    private int build(int node) {
        int leaves = inputs.length;
        if (node >= leaves) {
            return node - leaves;
        }
        int left = build(2 * node);
        int right = build(2 * node + 1);
        boolean leftWins = beats(left, right);
        int loser = leftWins ? right : left;
        tree[node] = loser;
        words[node] = wordOf(loser);
        return leftWins ? left : right;
    }

    private long wordOf(int input) {
        return exhausted[input] ? EXHAUSTED : inputs[input].word;
    }

    private void replay(int changed) {
        int winner = changed;
        long word = wordOf(changed);
        for (int node = (changed + inputs.length) >>> 1; node > 0; node >>>= 1) {
            int other = tree[node];
            long otherWord = words[node];
            long swap = word == otherWord ? (beats(other, winner) ? -1 : 0) : KeyBytes.onesIfLess(otherWord, word);
            long wordChange = (word ^ otherWord) & swap;
            int winnerChange = (winner ^ other) & (int) swap;
            words[node] = otherWord ^ wordChange;
            tree[node] = other ^ winnerChange;
            word ^= wordChange;
            winner ^= winnerChange;
        }
        tree[0] = winner;
    }

    private boolean beats(int a, int b) {
        if (exhausted[a] || exhausted[b]) {
            return exhausted[b] && (!exhausted[a] || a < b);
        }
        RecordCursor x = inputs[a];
        RecordCursor y = inputs[b];
        if (x.word != y.word) {
            return Long.compareUnsigned(x.word, y.word) < 0;
        }
        int order = compareBeyondWord(x, y);
        return order < 0 || (order == 0 && a < b);
    }

    private boolean show(int winner) {
        if (exhausted[winner]) {
            return false;
        }
        copyPositionFrom(inputs[winner]);
        return true;
    }
}
