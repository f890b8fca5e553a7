package dev.jangada.api.internal.codec;

/** A cursor over the components of an encoded record. Used by one thread. */
public final class FieldReader {
    private final byte[] bytes;
    private final int end;
    private int position;

    public FieldReader(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.position = from;
        this.end = end;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Returns the index after the last byte of the record. */
    public int end() {
        return end;
    }

    /** Returns the index of the first unread byte. */
    public int position() {
        return position;
    }

    /** Moves to the end of a component and returns its start. Throws if {@code next} is -1 or beyond the record. */
    public int advanceTo(int next) {
        if (next < position || next > end) {
            throw new IllegalArgumentException("the encoding of a record is truncated");
        }
        int from = position;
        position = next;
        return from;
    }

    /** Reads a {@link FieldCodec#PRESENT} or {@link FieldCodec#ABSENT} marker. */
    byte readMarker() {
        return bytes[advanceTo(position + 1)];
    }
}
