package dev.jangada.worker.task.input;

import dev.jangada.common.Checksums;
import dev.jangada.engine.input.Split;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.worker.job.NoOutput;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Keeps the file names of a large plan out of the replicated state. The encoded splits are written in pages to the
 * job's write-once store, and the masters get a reference to each: a mark, the digest of the page, an offset and a
 * length.
 *
 * <p>A page is named by its digest. Planning attempts therefore cannot mix up their pages, and a reader detects damage.
 */
public final class SplitStore {
    /** Splits with at most this total size stay in the replicated state. */
    static final int MAX_INLINE_BYTES = 1 << 20;

    /** The size at which a page ends. Each map task reads one page. */
    private static final int PAGE_BYTES = 256 << 10;

    /** No encoded split starts with this byte. */
    private static final byte MARK = 'R';

    private static final int DIGEST_BYTES = 16;
    static final int REFERENCE_BYTES = 1 + DIGEST_BYTES + 2 * Integer.BYTES;

    private SplitStore() {}

    /**
     * Returns the bytes that the masters keep for each split. A job without output has no store, so its splits stay
     * inline.
     */
    public static List<byte[]> encode(List<Split> splits, OutputArea area) throws StorageException {
        List<byte[]> encoded =
                new ArrayList<>(splits.stream().map(Split::encode).toList());
        if (area instanceof NoOutput
                || encoded.stream().mapToLong(split -> split.length).sum() <= MAX_INLINE_BYTES) {
            return encoded;
        }
        List<List<Integer>> pages = new ArrayList<>();
        long bytes = PAGE_BYTES;
        for (int i = 0; i < splits.size(); i++) {
            if (!splits.get(i).ranges().isEmpty()) { // Other splits are short.
                if (bytes >= PAGE_BYTES) {
                    pages.add(new ArrayList<>());
                    bytes = 0;
                }
                pages.get(pages.size() - 1).add(i);
                bytes += encoded.get(i).length;
            }
        }
        List<byte[]> digests = ParallelRequests.each(
                pages,
                ParallelRequests.DEFAULT_PARALLELISM,
                page -> write(page.stream().map(encoded::get).toList(), area));
        for (int page = 0; page < pages.size(); page++) {
            int offset = 0;
            for (int split : pages.get(page)) {
                int length = encoded.get(split).length;
                encoded.set(
                        split,
                        ByteBuffer.allocate(REFERENCE_BYTES)
                                .put(MARK)
                                .put(digests.get(page))
                                .putInt(offset)
                                .putInt(length)
                                .array());
                offset += length;
            }
        }
        return encoded;
    }

    private static byte[] write(List<byte[]> splits, OutputArea area) throws StorageException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        splits.forEach(out::writeBytes);
        byte[] page = out.toByteArray();
        byte[] digest = digest(page);
        area.createWriteOnce(name(digest), page);
        return digest;
    }

    /** Returns the split for an element of the result of {@link #encode}. */
    public static Split resolve(byte[] bytes, OutputArea area) throws StorageException {
        if (bytes.length != REFERENCE_BYTES || bytes[0] != MARK) {
            return Split.decode(bytes);
        }
        byte[] digest = new byte[DIGEST_BYTES];
        ByteBuffer reference = ByteBuffer.wrap(bytes).position(1).get(digest);
        byte[] page = area.readWriteOnce(name(digest))
                .filter(found -> Arrays.equals(digest(found), digest))
                .orElseThrow(() -> StorageException.permanent("The list of input files " + name(digest)
                        + " in the job's staging area is missing or damaged: run the job again."));
        int offset = reference.getInt();
        return Split.decode(Arrays.copyOfRange(page, offset, offset + reference.getInt()));
    }

    private static String name(byte[] digest) {
        return "splits" + HexFormat.of().formatHex(digest);
    }

    private static byte[] digest(byte[] page) {
        return Arrays.copyOf(Checksums.sha256().digest(page), DIGEST_BYTES);
    }
}
