package dev.jangada.worker.local;

import dev.jangada.common.Platform;
import dev.jangada.engine.task.RecordLocation;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.protocol.v1.PoisonRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A small memory-mapped file that holds the last record passed to user code. It identifies the bad record even if user
 * code kills the JVM. An update costs a few nanoseconds. Written by the attempt's thread.
 */
public final class CurrentRecordFile implements SkipMode.Listener, Closeable {

    /** The file size. The fields are: kind (0 none, 1 record, 2 group), position, offset, line, text length, text. */
    private static final int BYTES = 1024;

    private static final int POSITION = 8;
    private static final int OFFSET = 16;
    private static final int LINE = 24;
    private static final int TEXT_LENGTH = 32;
    private static final int TEXT = 36;
    private static final int LONGEST_TEXT = 256;
    private static final int RECORD = 1;
    private static final int GROUP = 2;

    private final Path file;
    private final ByteBuffer mark;
    private @Nullable String lastFile;

    private CurrentRecordFile(Path file, ByteBuffer mark) {
        this.file = file;
        this.mark = mark;
    }

    /** Creates the file and maps it. */
    public static CurrentRecordFile create(Path file) throws IOException {
        if (Platform.isWindows()) { // It cannot delete a mapped file, and has no executors that could crash alone.
            return new CurrentRecordFile(file, ByteBuffer.allocate(BYTES));
        }
        Files.createDirectories(Objects.requireNonNull(file.getParent(), "a mark has a directory"));
        try (FileChannel channel = FileChannel.open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            channel.write(
                    // Allocate now: on a full disk, a store into a sparse page would crash the JVM.
                    ByteBuffer.allocate(BYTES));
            return new CurrentRecordFile(file, channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES));
        }
    }

    @Override
    public void record(long number, RecordLocation place) {
        String name = place.fileOrNull();
        if (name != null && !name.equals(lastFile)) {
            lastFile = name;
            byte[] text = name.getBytes(StandardCharsets.UTF_8);
            text(text, text.length);
        }
        mark.putLong(OFFSET, place.isOffsetKnown() ? place.offset() : -1);
        mark.putLong(LINE, place.lineNumber());
        mark.putLong(POSITION, number);
        mark.putInt(0, RECORD);
    }

    @Override
    public void group(long hash, byte[] key, int length) {
        text(key, length);
        mark.putLong(POSITION, hash);
        mark.putInt(0, GROUP);
    }

    private void text(byte[] text, int length) {
        int count = Math.min(length, LONGEST_TEXT);
        mark.put(TEXT, text, 0, count);
        mark.putInt(TEXT_LENGTH, count);
    }

    /** Reads a file, possibly of a process that has exited. Returns empty if no record was passed to user code. */
    public static Optional<PoisonRecord> read(Path file) {
        ByteBuffer mark;
        try {
            mark = ByteBuffer.wrap(UntrustedFiles.read(file, BYTES));
        } catch (IOException e) {
            return Optional.empty(); // The failure is then reported without its record.
        }
        if (mark.capacity() < BYTES || mark.getInt(0) == 0) {
            return Optional.empty();
        }
        byte[] text = new byte[Math.max(0, Math.min(mark.getInt(TEXT_LENGTH), LONGEST_TEXT))];
        mark.get(TEXT, text);
        return Optional.of(PoisonRecord.newBuilder()
                .setPosition(mark.getLong(POSITION))
                .setWhere(mark.getInt(0) == GROUP ? key(text) : place(mark, new String(text, StandardCharsets.UTF_8)))
                .build());
    }

    private static String place(ByteBuffer mark, String name) {
        long offset = mark.getLong(OFFSET);
        if (name.isEmpty()) {
            return "record " + offset + " of the generated source";
        }
        if (offset < 0) {
            return "file " + name + ", record " + mark.getLong(POSITION) + " of the split";
        }
        long line = mark.getLong(LINE);
        return "file " + name + ", byte offset " + offset + (line == 0 ? "" : ", line " + line);
    }

    /** Formats an encoded key as text if it is printable ASCII, and otherwise as hexadecimal. */
    private static String key(byte[] text) {
        for (byte each : text) {
            if (each < ' ') {
                return "the key with the bytes " + HexFormat.of().formatHex(text);
            }
        }
        return "key '" + new String(text, StandardCharsets.UTF_8) + "'";
    }

    /** Deletes the file, because the attempt has ended without a crash. */
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file);
    }
}
