package dev.jangada.planner.physical;

import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.text.Utf8;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The progress of a job through the stages of a staged operator. Immutable.
 *
 * @param extraSteps the number of finished stages of all operators, without the last stage of each
 * @param stage the number of the current stage within its operator
 * @param isPlanned whether {@code bytes} is the plan of this stage, and not the state that the previous one has left
 * @param kept the number of partitions of each earlier stage whose result still exists
 */
public record StageCursor(int extraSteps, int stage, boolean isPlanned, Utf8 bytes, SortedMap<Integer, Integer> kept) {
    static final StageCursor START = new StageCursor(0, 0, false, Utf8.of(""), Collections.emptySortedMap());

    /**
     * Returns the key of a stage's result in {@link PlanCursor#results}. Nodes and the sides of joins have keys near 0.
     */
    static int resultKey(int stage) {
        return Integer.MIN_VALUE + stage;
    }

    /** Returns a copy with the plan of the current stage. */
    public StageCursor planned(byte[] plan) {
        return new StageCursor(extraSteps, stage, true, Utf8.wrap(plan), kept);
    }

    /** Returns a copy with another state from the previous stage. */
    public StageCursor continued(Utf8 state) {
        return new StageCursor(extraSteps, stage, false, state, kept);
    }

    /** Returns the cursor after the current stage. */
    public StageCursor after(StagePlan current) {
        return current.isLast()
                ? new StageCursor(extraSteps, 0, false, START.bytes, START.kept)
                : new StageCursor(
                        extraSteps + 1,
                        stage + 1,
                        false,
                        current.state(),
                        StageContract.keptAfter(kept, stage, current));
    }

    /** Writes nothing for a job without stages. */
    void write(DataOutputStream out) throws IOException {
        if (!equals(START)) {
            out.writeInt(extraSteps);
            out.writeInt(stage);
            out.writeBoolean(isPlanned);
            out.writeInt(kept.size());
            for (Map.Entry<Integer, Integer> result : kept.entrySet()) {
                out.writeInt(result.getKey());
                out.writeInt(result.getValue());
            }
            out.writeInt(bytes.length());
            out.write(bytes.toByteArray());
        }
    }

    static StageCursor read(DataInputStream in) throws IOException {
        if (in.available() <= 3 * Integer.BYTES) {
            return START;
        }
        int extraSteps = in.readInt();
        int stage = in.readInt();
        boolean isPlanned = in.readBoolean();
        SortedMap<Integer, Integer> kept = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            kept.put(in.readInt(), in.readInt());
        }
        if (in.readInt() != in.available()) {
            throw new EOFException();
        }
        return new StageCursor(extraSteps, stage, isPlanned, Utf8.wrap(in.readAllBytes()), kept);
    }
}
