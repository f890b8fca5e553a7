package dev.jangada.planner.transform;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.FlatMapFunction;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.pipe.CommandScope;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code mapPartitions} and {@code mapBatches}. The engine pushes records and the function pulls them, so
 * they wait in encoded form: in memory at first, and then in a file. Owned by the task's thread.
 */
public final class PartitionOperator implements Operator<Object, Object> {
    private static final int MAX_MEMORY_BYTES = 4 << 20;

    private final Type<Object> type;
    private final long size;
    private final FlatMapFunction<Values<Object>, Object> function;
    private final ByteSink encoded = new ByteSink(64);
    private final ByteArrayOutputStream memory = new ByteArrayOutputStream();
    private final DataOutputStream pending = new DataOutputStream(memory);
    private @Nullable FileChannel file;
    private long count;

    @SuppressWarnings("NullAway.Init") // Set by open.
    private Collector<Object> out;

    /** Creates an operator that calls a function with at most {@code size} records at a time. */
    public PartitionOperator(Type<Object> type, long size, FlatMapFunction<Values<Object>, Object> function) {
        this.type = type;
        this.size = size;
        this.function = function;
    }

    @Override
    public void open(TaskContext context, Collector<Object> collector) {
        out = collector;
    }

    @Override
    public void accept(Object record) throws Exception {
        encoded.clear();
        type.encode(record, encoded);
        pending.writeInt(encoded.length());
        pending.write(encoded.bytes(), 0, encoded.length());
        if (++count == size) {
            finish();
        } else if (memory.size() >= MAX_MEMORY_BYTES) {
            spill();
        }
    }

    private FileChannel spill() throws IOException {
        FileChannel channel = file;
        if (channel == null) {
            channel = FileChannel.open(
                    Files.createTempFile(CommandScope.current().scratchDirectory(), "partition", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            file = channel;
        }
        memory.writeTo(Channels.newOutputStream(channel));
        memory.reset();
        return channel;
    }

    @Override
    public void finish() throws Exception {
        if (count == 0) {
            return;
        }
        InputStream bytes = file == null
                ? new ByteArrayInputStream(memory.toByteArray())
                : new BufferedInputStream(Channels.newInputStream(spill().position(0)), 64 << 10);
        Records records = new Records(new DataInputStream(bytes), count);
        function.map(records, out);
        if (records.failure != null) { // The function may have caught it, and taken it for the end.
            throw records.failure;
        }
        close();
    }

    @Override
    public void close() throws IOException {
        count = 0;
        memory.reset();
        if (file != null) {
            file.close();
            file = null;
        }
    }

    private final class Records implements Values<Object> {
        private final DataInputStream in;
        private final Type.Decoder<Object> decoder = type.decoder();
        private final long total;
        private boolean isUsed;
        private @Nullable IOException failure;

        Records(DataInputStream in, long total) {
            this.in = in;
            this.total = total;
        }

        @Override
        public Iterator<Object> iterator() {
            if (isUsed) {
                throw new IllegalStateException("the records can be iterated only once: copy them with toList()");
            }
            isUsed = true;
            return LongStream.range(0, total).mapToObj(index -> next()).iterator();
        }

        private Object next() {
            try {
                byte[] record = new byte[in.readInt()];
                in.readFully(record);
                return decoder.decode(record, 0, record.length);
            } catch (IOException e) {
                failure = e;
                throw new UncheckedIOException(e);
            }
        }
    }
}
