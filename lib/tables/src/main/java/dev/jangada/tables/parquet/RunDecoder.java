package dev.jangada.tables.parquet;

import static dev.jangada.tables.parquet.EncodingChecks.require;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Decodes the runs of repeated and of bit-packed numbers that hold levels, booleans and indexes. Owned by one thread.
 */
final class RunDecoder implements ColumnCursor.Decoder {

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final ByteBuffer in;
    private final int width;
    private final String tooShort;

    /** The number of unread values of the current run. */
    private long left;

    private boolean isPacked;

    /** The repeated value, or the position in the array of the next packed value, in bits. */
    private long current;

    /** Creates a decoder. The array of {@code in} must have {@link PageSource#PADDING} bytes after the content. */
    RunDecoder(ByteBuffer in, int width, String tooShort) {
        require(width >= 0 && width <= Integer.SIZE, "a page has an invalid bit width");
        this.in = in;
        this.width = width;
        this.tooShort = tooShort;
    }

    /** Starts a packed run that has no header. Writers may truncate the padding of the last run. */
    RunDecoder startPacked(long values) {
        int bytes = (int) Math.min(in.remaining(), values * width / Byte.SIZE);
        isPacked = true;
        left = width == 0 ? values : (long) bytes * Byte.SIZE / width;
        current = (long) (in.arrayOffset() + in.position()) * Byte.SIZE;
        in.position(in.position() + bytes);
        return this;
    }

    private void nextRun() {
        require(in.hasRemaining(), tooShort);
        long header = EncodingChecks.varint(in);
        if ((header & 1) == 1) {
            startPacked((header >>> 1) * Byte.SIZE);
        } else {
            isPacked = false;
            left = header >>> 1;
            current = 0;
            for (int shift = 0; shift < width; shift += Byte.SIZE) {
                current |= (in.get() & 0xffL) << shift;
            }
            require(current >>> width == 0, "a run has a value that is too large");
        }
        require(left > 0, tooShort);
    }

    @Override
    public boolean skipRepeats(long value, int count) {
        if (left == 0) {
            nextRun();
        }
        boolean repeats = !isPacked && current == value && left >= count;
        left -= repeats ? count : 0;
        return repeats;
    }

    @Override
    public void read(long[] out, int count) {
        for (int from = 0, to; from < count; from = to) {
            if (left == 0) {
                nextRun();
            }
            to = from + (int) Math.min(left, count - from);
            left -= to - from;
            if (isPacked) {
                unpack(out, from, to);
            } else {
                Arrays.fill(out, from, to, current);
            }
        }
    }

    private void unpack(long[] out, int from, int to) {
        byte[] bytes = in.array();
        long bit = current;
        for (int i = from; i < to; i++, bit += width) {
            out[i] = ((long) WORDS.get(bytes, (int) (bit >>> 3)) >>> (bit & 7)) & ((1L << width) - 1);
        }
        current = bit;
    }
}
