package dev.jangada.pipe;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The memory of a container whose processes the kernel kills together when it is full. The kubelet asks for that with
 * cgroup v2, unless it has the setting {@code singleProcessOOMKill}. Thread-safe.
 *
 * @param cgroup the directory of the container's control group
 */
record ContainerMemory(Path cgroup) {
    /** The entries of {@code memory.stat} that the kernel frees before it kills a process. They exclude tmpfs. */
    private static final List<String> RECLAIMABLE = List.of("active_file", "inactive_file", "slab_reclaimable");

    /** The container of this process, if it is of that kind. */
    static final Optional<ContainerMemory> OWN = find(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"));

    /** Finds the container, given the list of a process's control groups and the place where they are mounted. */
    static Optional<ContainerMemory> find(Path groups, Path mount) {
        return StartedProcesses.read(groups)
                .lines()
                .filter(line -> line.startsWith("0::/"))
                .map(line -> new ContainerMemory(mount.resolve(line.substring("0::/".length()))))
                .filter(container -> container.read("memory.oom.group").equals("1"))
                .findFirst();
    }

    /** Returns how many more bytes its processes can use, or {@code Long.MAX_VALUE} if it has no limit. */
    long freeBytes() {
        String limit = read("memory.max");
        String used = read("memory.current");
        if (!limit.matches("\\d+") || used.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long reclaimable = read("memory.stat")
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(entry -> RECLAIMABLE.contains(entry[0]))
                .mapToLong(entry -> Long.parseLong(entry[1]))
                .sum();
        return Math.max(0, Long.parseLong(limit) - Long.parseLong(used) + reclaimable);
    }

    private String read(String file) {
        return StartedProcesses.read(cgroup.resolve(file)).strip();
    }
}
