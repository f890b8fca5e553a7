package dev.jangada.engine.cache;

import dev.jangada.common.Checksums;
import dev.jangada.engine.task.Counters;
import dev.jangada.planner.graph.UnitScope;
import dev.jangada.planner.graph.UnitScope.Dependency;
import dev.jangada.storage.ReadableFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The header of a file in the cache. The run file of the unit follows it.
 *
 * @param name the name of the file, so that a renamed file is not taken for another unit's
 * @param content the content of the unit that was computed
 * @param columns the survey with which it was read
 * @param millis how long the computation took
 * @param bodyBytes the length of the run file
 * @param bodyDigest the SHA-256 of the run file, in hexadecimal
 */
record CacheEntry(
        String name,
        String content,
        String columns,
        List<Dependency> dependencies,
        Counters counters,
        long millis,
        long bodyBytes,
        String bodyDigest) {
    /** "JGCACHE" and the version of the format. */
    private static final long MAGIC = 0x4a47_4341_4348_4501L;

    /** The magic number, the length of the fields, and their SHA-256. */
    private static final int PREFIX_BYTES = Long.BYTES + Integer.BYTES + 32;

    private static final int MAX_FIELD_BYTES = 8 << 20;

    /** An entry, and the offset of its run file. */
    record Found(CacheEntry entry, long bodyOffset) {}

    byte[] encode() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (String text : List.of(name, content, columns)) {
            out.writeUTF(text);
        }
        out.writeInt(dependencies.size());
        for (Dependency dependency : dependencies) {
            out.writeUTF(dependency.kind().name());
            out.writeUTF(dependency.name());
            out.writeUTF(dependency.state());
        }
        write(counters.builtIn(), out);
        write(counters.user(), out);
        out.writeLong(millis);
        out.writeLong(bodyBytes);
        out.writeUTF(bodyDigest);
        byte[] fields = bytes.toByteArray();
        return ByteBuffer.allocate(PREFIX_BYTES + fields.length)
                .putLong(MAGIC)
                .putInt(fields.length)
                .put(Checksums.sha256().digest(fields))
                .put(fields)
                .array();
    }

    private static void write(Map<String, Long> counters, DataOutputStream out) throws IOException {
        out.writeInt(counters.size());
        for (Map.Entry<String, Long> counter : counters.entrySet()) {
            out.writeUTF(counter.getKey());
            out.writeLong(counter.getValue());
        }
    }

    /** Reads the header of a file. Returns empty if it is damaged, or if the file has another length than it says. */
    static Optional<Found> read(ReadableFile file) throws IOException {
        ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
        if (file.readFully(0, prefix.array(), 0, PREFIX_BYTES) < PREFIX_BYTES || prefix.getLong() != MAGIC) {
            return Optional.empty();
        }
        int length = prefix.getInt();
        if (length < 0 || length > MAX_FIELD_BYTES) {
            return Optional.empty();
        }
        byte[] fields = new byte[length];
        file.readFully(PREFIX_BYTES, fields, 0, length);
        if (!prefix.equals(ByteBuffer.wrap(Checksums.sha256().digest(fields)))) {
            return Optional.empty();
        }
        CacheEntry entry = decode(new DataInputStream(new ByteArrayInputStream(fields)));
        long offset = (long) PREFIX_BYTES + length;
        return file.length() == offset + entry.bodyBytes ? Optional.of(new Found(entry, offset)) : Optional.empty();
    }

    private static CacheEntry decode(DataInputStream in) throws IOException {
        String name = in.readUTF();
        String content = in.readUTF();
        String columns = in.readUTF();
        List<Dependency> dependencies = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            dependencies.add(new Dependency(UnitScope.Kind.valueOf(in.readUTF()), in.readUTF(), in.readUTF()));
        }
        Counters counters = new Counters(readCounters(in), readCounters(in));
        return new CacheEntry(
                name, content, columns, dependencies, counters, in.readLong(), in.readLong(), in.readUTF());
    }

    private static SortedMap<String, Long> readCounters(DataInputStream in) throws IOException {
        SortedMap<String, Long> counters = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            counters.put(in.readUTF(), in.readLong());
        }
        return counters;
    }
}
