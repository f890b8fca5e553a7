package dev.jangada.engine.user;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.join.SpillSpace;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * A list of values in a temporary file. The file consists of blocks of values, each preceded by its length. The index
 * of the blocks, with their checksums, stays in memory, and so does the block that was read last. Owned by one thread.
 */
public final class ValueFile implements SpillSpace.SpilledValues {
    /** A block ends with the first value that reaches this size. */
    private static final int BLOCK_BYTES = 64 << 10;

    private record Block(long position, int length, int firstValue, int values, long checksum) {}

    private final Path path;
    private final FileChannel file;
    private final Type<Object> type;
    private final Type.Decoder<Object> decoder;
    private final FailureLatch latch;
    private final CancellationCheck cancellation;

    /** By the index of their first value. */
    private final NavigableMap<Integer, Block> blocks = new TreeMap<>();

    private final ByteSink unwritten = new ByteSink(BLOCK_BYTES);
    private long fileBytes;
    private int written;
    private int size;

    private Block loaded = new Block(0, 0, 0, 0, 0);
    private byte[] loadedBytes = {};

    /** The position of each loaded value's length. */
    private int[] offsets = {};

    private ValueFile(Type<Object> type, TaskEnvironment environment, FailureLatch latch) throws IOException {
        this.path = Files.createTempFile(environment.workDirectory(), "join-", ".values");
        this.file = FileChannel.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        this.type = type;
        this.decoder = TypedValues.copyingDecoder(type);
        this.latch = latch;
        this.cancellation = environment.cancellation();
    }

    /** Returns the space of a task. Failures of its files are recorded in the latch. */
    public static SpillSpace space(TaskEnvironment environment, FailureLatch latch) {
        return type -> {
            try {
                return new ValueFile(type, environment, latch);
            } catch (IOException e) {
                throw latch.record(e);
            }
        };
    }

    @Override
    public void add(Object value) {
        int start = unwritten.length();
        for (int i = 0; i < Integer.BYTES; i++) {
            unwritten.write((byte) 0);
        }
        type.encode(value, unwritten);
        ByteBuffer.wrap(unwritten.bytes()).putInt(start, unwritten.length() - start - Integer.BYTES);
        size++;
        if (unwritten.length() >= BLOCK_BYTES) {
            writeBlock();
        }
    }

    private void writeBlock() {
        int length = unwritten.length();
        try {
            for (ByteBuffer rest = ByteBuffer.wrap(unwritten.bytes(), 0, length); rest.hasRemaining(); ) {
                file.write(rest, fileBytes + rest.position());
            }
        } catch (IOException e) {
            throw latch.record(e);
        }
        blocks.put(written, new Block(fileBytes, length, written, size - written, checksum(unwritten.bytes(), length)));
        fileBytes += length;
        written = size;
        unwritten.clear();
    }

    @Override
    public Object get(int index) {
        latch.checkThread();
        if (index < loaded.firstValue() || index - loaded.firstValue() >= loaded.values()) {
            if (index >= written) {
                writeBlock();
            }
            try {
                cancellation.check();
                load(blocks.floorEntry(index).getValue());
            } catch (IOException e) {
                throw latch.record(e);
            } catch (TaskException e) {
                throw latch.record(e);
            }
        }
        int value = index - loaded.firstValue();
        int start = offsets[value] + Integer.BYTES;
        return decoder.decode(loadedBytes, start, offsets[value + 1] - start);
    }

    private void load(Block block) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(block.length());
        while (bytes.hasRemaining()) {
            if (file.read(bytes, block.position() + bytes.position()) < 0) {
                throw new EOFException("the temporary file " + path + " was cut short");
            }
        }
        if (checksum(bytes.array(), block.length()) != block.checksum()) {
            throw new IOException("the temporary file " + path + " is damaged at byte " + block.position());
        }
        offsets = new int[block.values() + 1];
        for (int i = 0; i < block.values(); i++) {
            offsets[i + 1] = offsets[i] + Integer.BYTES + bytes.getInt(offsets[i]);
        }
        loadedBytes = bytes.array();
        loaded = block;
    }

    private static long checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return crc.getValue();
    }

    @Override
    public void delete() {
        try {
            file.close();
        } catch (IOException e) {
            throw latch.record(e);
        }
    }
}
