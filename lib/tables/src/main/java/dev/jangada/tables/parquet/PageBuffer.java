package dev.jangada.tables.parquet;

import dev.jangada.api.text.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Collects plain values, which are addressed by their first byte, or runs of small numbers. Owned by one thread. */
final class PageBuffer {

    /** The width of values that each start with their length. */
    static final int VARIABLE = 0;

    /** A shorter run of equal numbers would hardly save the two headers that it costs. */
    private static final int MIN_RUN = 16;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    /** Has room to read a word at the start of a number, and at any byte of an array. */
    final ByteSink sink = new ByteSink(64);

    final int width;
    int count;

    PageBuffer(int width) {
        this.width = width;
    }

    void add(byte[] bytes, int offset, int length) {
        sink.reserve(Integer.BYTES + length + Long.BYTES);
        write(length, width == VARIABLE ? Integer.BYTES : 0);
        sink.write(bytes, offset, length);
        count++;
    }

    /** Adds numbers of this buffer's width. */
    void addAll(long[] numbers, int length) {
        sink.reserve(length * width + Long.BYTES);
        for (int i = 0; i < length; i++) {
            write(numbers[i], width);
        }
        count += length;
    }

    /** Adds a string in UTF-8. Returns false, and adds nothing, if it has an unpaired surrogate. */
    boolean add(String text) {
        int start = sink.length();
        write(0, Integer.BYTES);
        try {
            sink.writeUtf8(text);
        } catch (IllegalArgumentException malformed) {
            sink.truncate(start);
            return false;
        }
        sink.reserve(Long.BYTES);
        INT.set(sink.bytes(), start, sink.length() - start - Integer.BYTES);
        count++;
        return true;
    }

    /** Appends the lowest 0 to 8 bytes of a number. */
    void write(long number, int bytes) {
        sink.writeLong(Long.reverseBytes(number));
        sink.truncate(sink.length() - Long.BYTES + bytes);
    }

    /** Returns 1 to 8 bytes as a signed number. */
    long number(int at, int bytes) {
        return (long) LONG.get(sink.bytes(), at) << (Long.SIZE - Byte.SIZE * bytes) >> (Long.SIZE - Byte.SIZE * bytes);
    }

    /** Returns the index of a value's content, which follows its length. */
    int start(int at) {
        return width == VARIABLE ? at + Integer.BYTES : at;
    }

    int end(int at) {
        return at + (width == VARIABLE ? Integer.BYTES + (int) number(at, Integer.BYTES) : width);
    }

    byte[] copy(int at) {
        return Arrays.copyOfRange(sink.bytes(), start(at), end(at));
    }

    /** Appends numbers of 1 to 31 bits in Parquet's hybrid of run-length encoding and bit packing. */
    void writeRuns(int[] numbers, int length, int bits) {
        int written = 0;
        for (int at = 0; written < length; ) {
            int end = at;
            while (end < length && numbers[end] == numbers[at]) {
                end++;
            }
            if (at < length && end - at < MIN_RUN) {
                at += Byte.SIZE; // Packed numbers come in groups of eight.
            } else if (written < at) {
                writeHeader((at - written) / Byte.SIZE * 2 + 1);
                pack(at > length ? Arrays.copyOf(numbers, at) : numbers, written, at, bits);
                written = at;
            } else {
                writeHeader((end - at) * 2);
                write(numbers[at], (bits + 7) / Byte.SIZE);
                written = at = end;
            }
        }
    }

    private void writeHeader(int header) {
        for (int rest = header; rest != 0; rest >>>= 7) {
            sink.write((byte) (rest < 0x80 ? rest : rest | 0x80));
        }
    }

    /** Appends the bits of {@code numbers[from..to)}, the lowest first. */
    void pack(int[] numbers, int from, int to, int bits) {
        long word = 0;
        int used = 0;
        for (int i = from; i < to; i++) {
            word |= (long) numbers[i] << used;
            used += bits;
            if (used >= Long.SIZE) {
                write(word, Long.BYTES);
                used -= Long.SIZE;
                word = (long) numbers[i] >>> (bits - used);
            }
        }
        write(word, (used + 7) / Byte.SIZE);
    }
}
