package dev.jangada.scripts;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.pipe.CommandException;
import dev.jangada.scripts.json.JsonStrings;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and splits the frames that a task exchanges with the process of a language package. A frame is a letter, a
 * length of four bytes and a payload; see docs/internals/formats/scripts.md. An instance is owned by the task's thread.
 */
final class Frames {
    private static final int HEAD_BYTES = 1 + Integer.BYTES;
    private static final int MAX_PAYLOAD_BYTES = 64 << 20;

    private final BiConsumer<Character, byte[]> receiver;
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
    private @Nullable ByteBuffer payload;

    /**
     * Creates a splitter that passes the letter and the payload of each frame to a receiver, which may keep the
     * payload.
     */
    Frames(BiConsumer<Character, byte[]> receiver) {
        this.receiver = receiver;
    }

    /** Takes the next bytes of the process's output. */
    @SuppressWarnings("ByteBufferBackingArray") // The payload was allocated here.
    void accept(byte[] block) {
        for (int at = 0; at < block.length; ) {
            ByteBuffer target = payload == null ? head : payload;
            int count = Math.min(target.remaining(), block.length - at);
            target.put(block, at, count);
            at += count;
            if (payload == null && !head.hasRemaining()) {
                if (Integer.compareUnsigned(head.getInt(1), MAX_PAYLOAD_BYTES) > 0) {
                    throw CommandException.permanent("a function has produced a record of more than "
                            + (MAX_PAYLOAD_BYTES >> 20) + " MiB: divide it into smaller records");
                }
                payload = ByteBuffer.allocate(head.getInt(1));
            }
            ByteBuffer complete = payload;
            if (complete != null && !complete.hasRemaining()) {
                payload = null;
                receiver.accept((char) head.clear().get(0), complete.array());
            }
        }
    }

    /** Appends a frame whose payload is the concatenation of some parts. */
    static void write(char letter, ByteSink out, Utf8... parts) {
        out.write((byte) letter);
        writeInt(Stream.of(parts).mapToInt(Utf8::length).sum(), out);
        Stream.of(parts).forEach(part -> JsonStrings.append(part, out));
    }

    /** Returns the payload for a list of records: their number, their lengths, and their bytes. */
    static Utf8 list(List<Utf8> records) {
        ByteSink payload = new ByteSink(64);
        writeInt(records.size(), payload);
        records.forEach(record -> writeInt(record.length(), payload));
        records.forEach(record -> JsonStrings.append(record, payload));
        return JsonStrings.view(payload);
    }

    /** Passes on the records of a payload in the form of {@link #list}, and returns their number. */
    static int forEach(byte[] payload, Consumer<Utf8> action) {
        ByteBuffer lengths = ByteBuffer.wrap(payload);
        int count = lengths.getInt();
        for (int i = 0, at = (1 + count) * Integer.BYTES; i < count; i++) {
            int length = lengths.getInt();
            action.accept(Utf8.wrap(payload, at, length));
            at += length;
        }
        return count;
    }

    /** Joins two byte strings into one: the length of the first in four bytes, the first, and the second. */
    static Utf8 pair(Utf8 first, Utf8 second) {
        ByteSink both = new ByteSink(Integer.BYTES + first.length() + second.length());
        writeInt(first.length(), both);
        JsonStrings.append(first, both);
        JsonStrings.append(second, both);
        return JsonStrings.view(both);
    }

    static Utf8 first(Utf8 pair) {
        return pair.slice(Integer.BYTES, boundary(pair));
    }

    static Utf8 second(Utf8 pair) {
        return pair.slice(boundary(pair));
    }

    private static int boundary(Utf8 pair) {
        return Integer.BYTES + ByteBuffer.wrap(pair.bytes()).getInt(pair.offset());
    }

    static void writeInt(int value, ByteSink out) {
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            out.write((byte) (value >>> shift));
        }
    }
}
