package dev.jangada.api.internal.codec;

/** Takes the components of an encoded record in turn. Used by one thread. */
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

    /** Where the bytes end. */
    public int end() {
        return end;
    }

    /** Where those begin that nobody has taken. */
    public int position() {
        return position;
    }

    /** Goes on behind a component, and returns where it begins; -1 says that it has no end. */
    public int advanceTo(int next) {
        if (next < position || next > end) {
            throw new IllegalArgumentException("the bytes of a record end too early");
        }
        int from = position;
        position = next;
        return from;
    }

    /** Takes a mark, such as that an element follows. */
    byte readMarker() {
        return bytes[advanceTo(position + 1)];
    }
}
