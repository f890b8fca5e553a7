package dev.jangada.worker.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The memory of this host, as Linux reports it.
 *
 * @param totalBytes the physical memory
 * @param availableBytes the memory available to programs, including reclaimable page cache
 */
record HostMemory(long totalBytes, long availableBytes) {

    private static final Path MEMINFO = Path.of("/proc/meminfo");

    /** Reads the current values. */
    static HostMemory now() throws IOException {
        return parse(Files.readAllLines(MEMINFO));
    }

    /** Reads lines such as {@code MemTotal: 24682508 kB}. */
    static HostMemory parse(List<String> lines) throws IOException {
        Map<String, Long> bytes = new HashMap<>();
        for (String line : lines) {
            String[] words = line.split(":?\\s+");
            if (words.length == 3 && words[2].equals("kB")) {
                bytes.put(words[0], Long.parseLong(words[1]) << 10);
            }
        }
        Long total = bytes.get("MemTotal");
        Long available = bytes.get("MemAvailable");
        if (total == null || available == null) {
            throw new IOException(MEMINFO + " does not say how much memory there is");
        }
        return new HostMemory(total, available);
    }
}
