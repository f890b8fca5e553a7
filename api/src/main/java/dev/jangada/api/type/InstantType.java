package dev.jangada.api.type;

import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.internal.codec.TimeParser;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.time.DateTimeException;
import java.time.Instant;

/**
 * The type of {@link Instant}: the epoch second, encoded like {@link Type#LONG}, followed by the nanosecond of
 * that second in 4 big-endian bytes.
 */
final class InstantType extends ScalarType<Instant> {
    InstantType() {
        super("INSTANT", Long.BYTES + Integer.BYTES);
    }

    @Override
    public void encode(Instant value, ByteSink out) {
        OrderedNumbers.writeLong(value.getEpochSecond(), out);
        int nanos = value.getNano();
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            out.write((byte) (nanos >> shift));
        }
    }

    @Override
    public Decoder<Instant> decoder() {
        return this::read;
    }

    private Instant read(byte[] bytes, int offset, int length) {
        checkLength(length);
        long seconds = OrderedNumbers.readLong(bytes, offset);
        long nanos = 0;
        for (int i = offset + Long.BYTES; i < offset + length; i++) {
            nanos = (nanos << Byte.SIZE) | (bytes[i] & 0xff);
        }
        try {
            return Instant.ofEpochSecond(seconds, nanos);
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("epoch second " + seconds + " is beyond the range of an Instant", e);
        }
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(read(bytes, offset, length).toString());
    }

    @Override
    Instant parse(Utf8 column) {
        return TimeParser.instant(column, null);
    }
}
