package dev.jangada.core.value;

import dev.jangada.core.Blob;
import dev.jangada.core.command.AttemptStatistics;
import dev.jangada.core.command.ShuffleSize;
import dev.jangada.core.command.StepLabel;
import dev.jangada.core.command.TaskUsage;

/**
 * A 64-bit hash of a sequence of values that is the same on every machine and Java version. It is used to compare
 * replicas and is not cryptographic. The mixing and finalization steps are those of MurmurHash3 x64 (public domain).
 */
public final class StableHash {
    private static final long FIRST = 0x87c37b91114253d5L;
    private static final long SECOND = 0x4cf5ad432745937fL;

    private long hash;
    private long count;

    /** Adds a number. */
    public StableHash add(long value) {
        long mixed = Long.rotateLeft(value * FIRST, 31) * SECOND;
        hash = Long.rotateLeft(hash ^ mixed, 27) * 5 + 0x52dce729L;
        count++;
        return this;
    }

    /** Adds a boolean. */
    public StableHash add(boolean value) {
        return add(value ? 1L : 0L);
    }

    /** Adds an enum constant by its name. */
    public StableHash add(Enum<?> value) {
        return add(value.name());
    }

    /** Adds a string and its length. */
    public StableHash add(String text) {
        int length = text.length();
        add((long) length);
        long packed = 0;
        for (int i = 0; i < length; i++) {
            packed = packed << 16 | text.charAt(i);
            if ((i & 3) == 3) {
                add(packed);
                packed = 0;
            }
        }
        return (length & 3) == 0 ? this : add(packed);
    }

    /** Adds a step label. */
    public StableHash add(StepLabel label) {
        return add(label.call())
                .add(label.left().orElse(-1))
                .add(label.iteration())
                .add(label.maxIterations());
    }

    /** Adds the statistics of an attempt. An empty usage adds nothing, because it is empty before log format 10. */
    public StableHash add(AttemptStatistics statistics) {
        add(statistics.runMillis()).add(statistics.hotKey()).add(statistics.hotKeyValues());
        TaskUsage usage = statistics.usage();
        return usage.equals(TaskUsage.NONE)
                ? this
                : add(usage.cpuMillis())
                        .add(usage.gcMillis())
                        .add(usage.diskMillis())
                        .add(usage.resultRecords());
    }

    /** Adds a named size. Adds nothing if it is empty, as all sizes are before log format 9. */
    public StableHash add(String name, ShuffleSize size) {
        if (!size.equals(ShuffleSize.NONE)) {
            add(name).add(size.bytes());
            size.hotPartitions().forEach((partition, bytes) -> add(partition).add(bytes));
        }
        return this;
    }

    /** Adds a blob and its length. */
    public StableHash add(Blob blob) {
        int length = blob.size();
        add((long) length);
        long packed = 0;
        for (int i = 0; i < length; i++) {
            packed = packed << 8 | (blob.byteAt(i) & 0xff);
            if ((i & 7) == 7) {
                add(packed);
                packed = 0;
            }
        }
        return (length & 7) == 0 ? this : add(packed);
    }

    /** Returns the hash of the values added so far. More values may be added afterwards. */
    public long value() {
        long value = hash ^ count;
        value = (value ^ value >>> 33) * 0xff51afd7ed558ccdL;
        value = (value ^ value >>> 33) * 0xc4ceb9fe1a85ec53L;
        return value ^ value >>> 33;
    }
}
