package dev.jangada.planner.physical;

import dev.jangada.api.text.Utf8;
import dev.jangada.planner.staged.Stage;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;

/**
 * The progress of a job through the stages of a staged operator. Immutable.
 *
 * @param extraSteps the number of finished stages of all operators, without the last stage of each
 * @param stage the number of the current stage within its operator
 * @param isPlanned whether {@code bytes} is the plan of this stage, and not the state that the previous one has left
 */
public record StageCursor(int extraSteps, int stage, boolean isPlanned, Utf8 bytes) {
    static final StageCursor START = new StageCursor(0, 0, false, Utf8.of(""));

    /** Returns the key of a stage's result in {@link PlanCursor#results}. Nodes and the sides of joins have keys near 0. */
    static int resultKey(int stage) {
        return Integer.MIN_VALUE + stage;
    }

    /** Returns a copy with the plan of the current stage. */
    public StageCursor planned(byte[] plan) {
        return new StageCursor(extraSteps, stage, true, Utf8.wrap(plan));
    }

    /** Returns the cursor after the current stage. */
    public StageCursor after(Stage current) {
        return current.isLast()
                ? new StageCursor(extraSteps, 0, false, START.bytes)
                : new StageCursor(extraSteps + 1, stage + 1, false, current.state());
    }

    /** Writes nothing for a job without stages, so that earlier releases can read its cursor. */
    void write(DataOutputStream out) throws IOException {
        if (!equals(START)) {
            out.writeInt(extraSteps);
            out.writeInt(stage);
            out.writeBoolean(isPlanned);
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
        if (in.readInt() != in.available()) {
            throw new EOFException();
        }
        return new StageCursor(extraSteps, stage, isPlanned, Utf8.wrap(in.readAllBytes()));
    }
}
