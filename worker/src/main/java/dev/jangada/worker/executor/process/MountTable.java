package dev.jangada.worker.executor.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Builds the file system of a confined executor. It starts empty and read-only, and each path that is added has the
 * same name and the same links as on the host. Owned by one thread.
 */
final class MountTable {
    private static final Path ROOT = Path.of("/");

    private static final Path TMP = Path.of("/tmp");
    private static final Path PROC = Path.of("/proc");

    /** The limit of Linux for the links in one path. */
    private static final int MAX_LINKS = 40;

    /** What is at a path, in the order of increasing access. */
    enum Kind {
        /** An empty directory. */
        DIRECTORY,
        /** A copy of the host's symbolic link. */
        LINK,
        /** The host's file or tree, read-only. */
        READ,
        /** The host's file or tree. */
        WRITE
    }

    /** Sorted, so that a directory is mounted before its contents. */
    private final Map<Path, Kind> entries = new TreeMap<>();

    /**
     * Adds the target of an absolute path, and the links that lead to it. Returns the target, or empty if there is
     * none.
     */
    Optional<Path> add(Path path, Kind kind) throws IOException {
        List<Path> rest = new ArrayList<>();
        path.forEach(rest::add);
        Path at = ROOT;
        for (int links = 0; !rest.isEmpty(); ) {
            Path name = rest.remove(0);
            Path next = at.resolve(name).normalize();
            if (name.toString().equals("..")) {
                put(at, Kind.DIRECTORY);
            }
            if (Files.isSymbolicLink(next) && links++ < MAX_LINKS) {
                put(next, Kind.LINK);
                Path target = Files.readSymbolicLink(next);
                for (int i = 0; i < target.getNameCount(); i++) {
                    rest.add(i, target.getName(i));
                }
                at = target.isAbsolute() ? ROOT : at;
            } else if (links <= MAX_LINKS && (kind == Kind.DIRECTORY || Files.exists(next))) {
                at = next;
            } else {
                return Optional.empty();
            }
        }
        put(at, kind);
        return Optional.of(at);
    }

    private void put(Path path, Kind kind) {
        if (kind != Kind.DIRECTORY || !path.equals(ROOT)) {
            entries.merge(path, kind, BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
    }

    /**
     * Replaces the deepest entries with their directories, read-only, until at most {@code limit} are left. Returns
     * those directories.
     */
    Set<Path> widen(int limit) {
        Set<Path> added = new TreeSet<>();
        for (dropCovered(); entries.size() > limit; dropCovered()) {
            int depth =
                    entries.keySet().stream().mapToInt(Path::getNameCount).max().orElseThrow();
            for (Path path : List.copyOf(entries.keySet())) {
                if (path.getNameCount() == depth) {
                    Path parent = Objects.requireNonNull(path.getParent());
                    put(parent, Kind.READ);
                    added.add(parent);
                }
            }
        }
        return added;
    }

    /** Drops the entries that a mounted directory above them already provides. */
    private void dropCovered() {
        entries.entrySet()
                .removeIf(entry -> accessAbove(entry.getKey()).compareTo(Kind.READ) >= 0
                        && accessAbove(entry.getKey()).compareTo(entry.getValue()) >= 0);
    }

    private Kind accessAbove(Path path) {
        for (Path above = path.getParent(); above != null; above = above.getParent()) {
            Kind kind = entries.getOrDefault(above, Kind.DIRECTORY);
            if (kind.compareTo(Kind.READ) >= 0) {
                return kind;
            }
        }
        return Kind.DIRECTORY;
    }

    /** Returns the options for bubblewrap. */
    List<String> options() throws IOException {
        dropCovered();
        Map<Path, List<String>> mounts = new TreeMap<>();
        Set<Path> sealed = new TreeSet<>();
        if (!entries.containsKey(ROOT)) {
            sealed.add(ROOT);
            mounts.put(TMP, List.of("--tmpfs"));
        }
        mounts.put(Path.of("/dev"), List.of("--dev"));
        for (Map.Entry<Path, Kind> entry : entries.entrySet()) {
            Path path = entry.getKey();
            switch (entry.getValue()) {
                case DIRECTORY -> mounts.putIfAbsent(path, List.of("--dir"));
                case LINK ->
                    mounts.put(
                            path,
                            List.of("--symlink", Files.readSymbolicLink(path).toString()));
                case READ -> mounts.put(path, List.of("--ro-bind-try", path.toString()));
                case WRITE -> mounts.put(path, List.of("--dev-bind-try", path.toString()));
            }
            // A file that a job wrote beside an input or into its output would otherwise be lost without an error.
            belowScratch(path)
                    .filter(top -> entries.getOrDefault(top, Kind.DIRECTORY) == Kind.DIRECTORY
                            && accessAbove(top) == Kind.DIRECTORY)
                    .ifPresent(top -> {
                        mounts.put(top, List.of("--tmpfs"));
                        sealed.add(top);
                    });
        }
        mounts.keySet().removeIf(path -> path.startsWith(PROC));
        mounts.put(PROC, List.of("--bind", PROC.toString()));
        List<String> options = new ArrayList<>();
        mounts.forEach((path, how) -> {
            options.addAll(how);
            options.add(path.toString());
        });
        sealed.forEach(path -> options.addAll(List.of("--remount-ro", path.toString())));
        return options;
    }

    /**
     * Returns the entry of /tmp or /dev/shm that holds a path. Both are private and writable, for programs that ignore
     * TMPDIR.
     */
    private static Optional<Path> belowScratch(Path path) {
        return Stream.of(TMP, Path.of("/dev/shm"))
                .filter(scratch -> path.startsWith(scratch) && !path.equals(scratch))
                .map(scratch -> scratch.resolve(path.getName(scratch.getNameCount())))
                .findFirst();
    }
}
