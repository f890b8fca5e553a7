package dev.jangada.sql.result;

import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.staged.StageContext;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.type.RecordedTypes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Passes a finished file to a part of the output as records. A record has the number of rows that it adds, in eight
 * bytes, and the next bytes of the part. With the number -1, it has the text of the {@link RecordedTypes} instead.
 */
record PartBlocks(OutputStream part, RecordedTypes recordedTypes)
        implements WriteFormat.Writer<Utf8>, RecordedTypes.Source {

    private static final long TYPES = -1;
    private static final int BLOCK_BYTES = 256 << 10;

    PartBlocks(OutputStream part) {
        this(part, new RecordedTypes());
    }

    /** Emits the records of a part that has a short text, and then the bytes of a file. */
    static void emit(String start, Path file, long rows, StageContext.Visitor<Utf8> out) throws Exception {
        ByteBuffer record = ByteBuffer.allocate(BLOCK_BYTES).putLong(rows).put(start.getBytes(StandardCharsets.UTF_8));
        try (FileChannel in = FileChannel.open(file)) {
            for (; in.read(record) > 0; record.clear().putLong(0)) {
                out.visit(Utf8.wrap(record.array(), 0, record.position()));
            }
        }
    }

    static void emit(RecordedTypes types, StageTask task) throws Exception {
        byte[] text = types.text().getBytes(StandardCharsets.US_ASCII);
        task.emit(Utf8.wrap(ByteBuffer.allocate(Long.BYTES + text.length)
                .putLong(TYPES)
                .put(text)
                .array()));
    }

    private static long number(Utf8 record) {
        return ByteBuffer.wrap(record.bytes()).getLong(record.offset());
    }

    @Override
    public void write(Utf8 record) throws IOException {
        int start = record.offset() + Long.BYTES;
        int length = record.length() - Long.BYTES;
        if (number(record) == TYPES) {
            recordedTypes.addAll(new String(record.bytes(), start, length, StandardCharsets.US_ASCII)
                    .lines()
                    .toList());
        } else {
            part.write(record.bytes(), start, length);
        }
    }

    @Override
    public long rows(Utf8 record) {
        return Math.max(0, number(record));
    }
}
