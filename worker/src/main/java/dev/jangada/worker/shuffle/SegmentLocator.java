package dev.jangada.worker.shuffle;

import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RunIndex;
import dev.jangada.engine.task.CorruptSegmentException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Locates a segment in a local run file. Thread-safe. */
public final class SegmentLocator {

    private SegmentLocator() {}

    /**
     * Returns the position of consecutive partitions in a file, without a checksum.
     *
     * @throws FetchException if the file is corrupt or has no such partition
     * @throws IOException if it cannot be read
     */
    static Extent locate(FileChannel file, Path path, int partition, int partitions) throws IOException {
        RunIndex.Source source = RunIndex.source(file);
        String name = path.toString();
        try {
            Extent first = readEntry(source, name, partition);
            Extent last = partitions == 1 ? first : readEntry(source, name, partition + partitions - 1);
            if (partitions < 1 || last.end() < first.end()) {
                throw FetchException.gone(
                        name + " has no range of " + partitions + " partitions at " + partition, null);
            }
            Extent extent = new Extent(first.offset(), last.end() - first.offset(), 0);
            if (file.size() < extent.end()) {
                throw new CorruptSegmentException(-1, name, "it is shorter than its index says");
            }
            return extent;
        } catch (CorruptSegmentException e) {
            throw FetchException.gone(String.valueOf(e.getMessage()), e);
        }
    }

    private static Extent readEntry(RunIndex.Source file, String name, int partition)
            throws IOException, CorruptSegmentException {
        try {
            return RunIndex.read(file, name, partition, 1).get(0);
        } catch (CorruptSegmentException e) {
            // The header distinguishes a wrong request from a damaged file.
            if (partition < 0 || partition >= RunIndex.header(file, name).partitions()) {
                throw FetchException.gone(name + " has no partition " + partition, e);
            }
            throw e;
        }
    }
}
