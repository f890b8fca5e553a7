package dev.jangada.engine.collect;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.run.Varint;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * Appends pairs to partitions, without sorting them. When the memory budget is used up, all partitions are written to a
 * spill. A partition then consists of its pieces in the spills and its rest in memory, so spills are never merged, and
 * the run file has the same bytes with any budget. Owned by one thread.
 */
public final class PartitionBuffers implements PairCollector {
    /** More memory would only save the copy that a spill costs. */
    private static final long MAX_BYTES = 128L << 20;

    /** The chunks of a partition grow from the smallest size to the largest, so that a small task needs little. */
    private static final int MIN_CHUNK_BYTES = 256;

    private static final int MAX_CHUNK_BYTES = 32 << 10;

    /** Chunks of the largest size between the attempts of a thread. The collector would copy new ones, twice. */
    private static final ThreadLocal<SoftReference<ArrayDeque<byte[]>>> IDLE =
            ThreadLocal.withInitial(() -> new SoftReference<>(new ArrayDeque<>()));

    /** A shuffle with fewer partitions divides them into about this many pieces in all. */
    private static final int PIECES = 256;

    private static final byte[] NO_CHUNK = {};

    private final ArrayDeque<byte[]> free =
            Objects.requireNonNullElseGet(IDLE.get().get(), ArrayDeque::new);
    private final KeyPartitioner partitioner;
    private final int pieces;
    private final long budget;
    private final Spills spills;
    private final Partition[] partitions;
    private final byte[] number = new byte[Long.BYTES];
    private long memory;

    @SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
    private record Chunk(byte[] bytes, int length) {}

    private static final class Partition {
        final List<Chunk> full = new ArrayList<>(0);
        byte[] open = NO_CHUNK;
        int filled;

        /** These two include the records in spills. */
        long bytes;

        long records;
    }

    /** Creates buffers that use at most about {@code budget} bytes. */
    public PartitionBuffers(KeyPartitioner partitioner, long budget, Path directory, CounterTally tally) {
        this(partitioner, 1, budget, directory, tally);
    }

    /** Creates buffers of which {@code pieces} consecutive ones form a partition of the run file. */
    PartitionBuffers(KeyPartitioner partitioner, int pieces, long budget, Path directory, CounterTally tally) {
        this.partitioner = partitioner;
        this.pieces = pieces;
        this.budget = Math.min(budget, MAX_BYTES);
        this.spills = Spills.unsorted(directory, partitioner.partitions(), tally);
        this.partitions = new Partition[partitioner.partitions()];
        Arrays.setAll(partitions, index -> new Partition());
    }

    /**
     * Returns the number of pieces in each hash partition of a shuffle. A reduce task groups one piece of all map tasks
     * at a time, which is about twice as fast if they stay in the processor's cache. One partition means a small job.
     */
    public static int piecesPerPartition(int partitions) {
        return partitions == 1 ? 1 : Math.max(1, PIECES / partitions);
    }

    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        Partition to = partitions[partitioner.partition(key, keyOffset, keyLength)];
        int at = reserve(to, Varint.size(keyLength) + Varint.size(valueLength) + (long) keyLength + valueLength);
        byte[] chunk = to.open;
        at = Varint.write(chunk, Varint.write(chunk, at, keyLength), valueLength);
        KeyBytes.append(key, keyOffset, chunk, at, keyLength);
        KeyBytes.append(value, valueOffset, chunk, at + keyLength, valueLength);
    }

    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException {
        KeyBytes.putWord(number, 0, value ^ Long.MIN_VALUE);
        add(key, keyOffset, keyLength, number, 0, Long.BYTES);
    }

    /** Adds the current record of a cursor to a partition that the caller has chosen. */
    public void add(int partition, RecordCursor record) throws IOException, TaskException {
        Partition to = partitions[partition];
        int at = reserve(to, record.recordLength());
        record.copyTo(to.open, at);
    }

    /** Counts a record, and returns its offset in the open chunk of a partition. */
    private int reserve(Partition to, long length) throws IOException, TaskException {
        if (length > to.open.length - to.filled) {
            openChunk(to, RunWriter.checkedLength(length));
        }
        to.bytes += length;
        to.records++;
        to.filled += (int) length;
        return to.filled - (int) length;
    }

    private void openChunk(Partition to, int length) throws IOException, TaskException {
        if (memory > budget) {
            spills.add(this::writeMemory);
            releaseChunks();
        }
        int size = Math.max(length, Math.max(MIN_CHUNK_BYTES, (int) Math.min(MAX_CHUNK_BYTES, 2L * to.open.length)));
        if (to.filled > 0) {
            to.full.add(new Chunk(to.open, to.filled));
        }
        to.open = size == MAX_CHUNK_BYTES && !free.isEmpty() ? free.removeLast() : new byte[size];
        to.filled = 0;
        memory += size;
    }

    private void releaseChunks() {
        for (Partition partition : partitions) {
            partition.full.forEach(chunk -> release(chunk.bytes()));
            partition.full.clear();
            release(partition.open);
            partition.open = NO_CHUNK;
            partition.filled = 0;
        }
        memory = 0;
    }

    private void release(byte[] chunk) {
        if (chunk.length == MAX_CHUNK_BYTES && (long) free.size() * MAX_CHUNK_BYTES < budget) {
            free.addLast(chunk);
        }
    }

    private void writeMemory(RunWriter out) throws IOException {
        for (Partition partition : partitions) {
            writeChunks(partition, out);
            out.endPartition();
        }
    }

    private static void writeChunks(Partition partition, RunWriter out) throws IOException {
        for (Chunk chunk : partition.full) {
            out.appendAll(chunk.bytes(), chunk.length());
        }
        out.appendAll(partition.open, partition.filled);
    }

    /** Returns the records of a partition. They can be read until a record is added or the buffers are closed. */
    public RecordRange range(int index) {
        Partition partition = partitions[index];
        return new RecordRange(partition.bytes, partition.records, () -> {
            List<RecordRange> all = new ArrayList<>(spills.ranges(index));
            all.add(new RecordRange(0, 0, () -> new ChunkCursor(partition)));
            return all.size() == 1 ? all.get(0).open() : RecordRange.open(all);
        });
    }

    @Override
    public long[] partitionBytes() {
        long[] bytes = new long[partitions.length / pieces];
        for (int index = 0; index < partitions.length; index++) {
            bytes[index / pieces] += partitions[index].bytes;
        }
        return bytes;
    }

    @Override
    public RunFile finish(Path target) throws IOException, TaskException {
        ByteSink spilled = new ByteSink(0);
        return spills.write(target, partitions.length / pieces, out -> {
            for (int index = 0; index < partitions.length; index++) {
                copySpilled(index, spilled, out);
                writeChunks(partitions[index], out);
                if ((index + 1) % pieces == 0) {
                    out.endPartition();
                } else {
                    out.endPiece();
                }
            }
        });
    }

    private void copySpilled(int index, ByteSink block, RunWriter out) throws IOException, TaskException {
        for (RecordRange range : spills.ranges(index)) {
            try (RecordCursor in = range.open()) {
                for (block.clear(); in.appendTo(block); block.clear()) {
                    out.appendAll(block.bytes(), block.length());
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        releaseChunks();
        IDLE.set(new SoftReference<>(free));
        spills.discard();
    }

    /** Reads the records that a partition has in memory. */
    private static final class ChunkCursor extends RecordCursor {
        private final Iterator<Chunk> chunks;
        private Chunk chunk = new Chunk(NO_CHUNK, 0);
        private int at;

        ChunkCursor(Partition partition) {
            List<Chunk> all = new ArrayList<>(partition.full);
            all.add(new Chunk(partition.open, partition.filled));
            this.chunks = all.iterator();
        }

        @Override
        public boolean advance() {
            while (at == chunk.length()) {
                if (!chunks.hasNext()) {
                    return false;
                }
                chunk = chunks.next();
                at = 0;
            }
            pointAt(chunk.bytes(), at);
            at = valueOffset + valueLength;
            return true;
        }

        @Override
        public boolean appendTo(ByteSink out) {
            if (!advance()) {
                return false;
            }
            at = chunk.length();
            out.write(bytes, start, at - start);
            return true;
        }
    }
}
