package dev.jangada.protocol;

import dev.jangada.protocol.v1.Resources;
import java.nio.file.Path;

/** Measures disk and heap of a process, and says when a disk counts as full. Thread-safe. */
public final class ResourceUse {
    private static final long PLENTY_BYTES = 1L << 30;
    private static final int MIN_PART = 20;

    private ResourceUse() {}

    /** The heap of this JVM. */
    public static Resources ofHeap() {
        Runtime jvm = Runtime.getRuntime();
        return Resources.newBuilder()
                .setHeapUsedBytes(jvm.totalMemory() - jvm.freeMemory())
                .setHeapBytes(jvm.maxMemory())
                .build();
    }

    /** The heap of this JVM and the disk of {@code directory}; blocks for as long as that disk does. */
    public static Resources of(Path directory) {
        return ofHeap().toBuilder()
                .setDiskFreeBytes(directory.toFile().getUsableSpace())
                .setDiskBytes(directory.toFile().getTotalSpace())
                .build();
    }

    /** Whether less than 5 % and less than 1 GiB are free. The alerts for full disks say the same. */
    public static boolean isDiskFull(Resources resources) {
        return resources.getDiskFreeBytes() < Math.min(PLENTY_BYTES, resources.getDiskBytes() / MIN_PART);
    }
}
