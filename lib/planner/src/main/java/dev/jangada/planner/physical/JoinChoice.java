package dev.jangada.planner.physical;

import dev.jangada.planner.join.JoinSide;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The strategy that a running job has chosen for a join. The cursor carries it to the tasks.
 *
 * @param strategy the strategy
 * @param side the side that was computed and measured first
 * @param bytes the size of that side
 * @param obstacle the reason why that side is not broadcast
 */
public record JoinChoice(Strategy strategy, JoinSide side, long bytes, Obstacle obstacle) {
    /** The ways to run a join once one side is known. Cursors store their names. */
    public enum Strategy {
        /** Every task loads the measured side into a hash table. The other side is not shuffled. */
        BROADCAST,
        /** Both sides are shuffled. A Bloom filter of the measured side first drops pairs of the other side. */
        FILTERED_SHUFFLE,
        /** Both sides are shuffled completely. */
        SHUFFLE
    }

    /** The reasons why a side is not broadcast. Cursors store their names. */
    public enum Obstacle {
        NONE,
        SORTED_RESULT,
        /** The side is the left one of a left, semi or anti join. */
        KIND,
        SIZE,
        OTHER_SIDE_SHUFFLED,
        /** The tasks of the other side already hold too many hash tables or operators. */
        TASK_FULL
    }

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(strategy.name());
        out.writeUTF(side.name());
        out.writeLong(bytes);
        out.writeUTF(obstacle.name());
    }

    static JoinChoice read(DataInputStream in) throws IOException {
        return new JoinChoice(
                Strategy.valueOf(in.readUTF()),
                JoinSide.valueOf(in.readUTF()),
                in.readLong(),
                Obstacle.valueOf(in.readUTF()));
    }

    /** Returns whether a Bloom filter applies to the given side. */
    boolean filters(JoinSide which) {
        return strategy == Strategy.FILTERED_SHUFFLE && side != which;
    }
}
