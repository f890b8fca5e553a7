package dev.jangada.storage.table;

import dev.jangada.common.Platform;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.storage.support.TableTypes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Lists an input so that it shows each table between two of its changes. A change that is under way is finished, as by
 * one more publisher. A process that may not do that waits for it. Used once, by one thread.
 */
public final class SettledListing {
    private static final int MAX_LISTINGS = 8;
    private static final int MAX_WAITS = 40;
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Storage storage;

    private SettledListing(Storage storage) {
        this.storage = storage;
    }

    /** Does what {@link Storage#list(String, String)} does. */
    public static List<InputFile> of(Storage storage, String pattern, String displayAs) throws StorageException {
        return new SettledListing(storage).list(pattern, displayAs);
    }

    private List<InputFile> list(String pattern, String displayAs) throws StorageException {
        Set<String> roots = likelyRoots(pattern);
        Map<String, Long> before = versions(roots);
        for (int listings = 0; listings < MAX_LISTINGS; listings++) {
            List<InputFile> files;
            try {
                files = storage.list(pattern, displayAs);
            } catch (StorageException e) {
                Map<String, Long> after = e.retryable() ? before : versions(roots);
                if (after.equals(before)) {
                    throw e;
                }
                before = after;
                continue;
            }
            List<String> found = files.stream()
                    .map(file -> PartNames.output(Platform.withSlashes(file.path())))
                    .filter(TablePaths::isPartition)
                    .map(directory -> TableTypes.tableOf(directory) + "/k=v")
                    .distinct()
                    .flatMap(partition -> TablePaths.roots(partition).stream())
                    .toList();
            roots.addAll(found);
            Map<String, Long> after = found.isEmpty() && !files.isEmpty() ? before : versions(roots);
            if (after.equals(before)) {
                return files;
            }
            before = after;
        }
        throw StorageException.temporary(
                "Jobs keep changing the input " + displayAs + " while it is listed; try again when fewer run.", null);
    }

    /** A wrong guess only costs a second listing. */
    private static Set<String> likelyRoots(String pattern) {
        String path = Platform.withSlashes(pattern).replaceFirst("/+$", "");
        Set<String> roots = new TreeSet<>(TablePaths.roots(path));
        String literal = (GlobPattern.isGlob(path) ? GlobPattern.base(path) : path).replaceFirst("/+$", "");
        if (!TablePaths.isPartition(literal) && !TablePaths.lastLevel(literal).contains(".")) {
            roots.addAll(TablePaths.roots(literal + "/k=v").stream().limit(1).toList());
        }
        return roots;
    }

    /** Returns the latest entry of each directory that has a log, once it has been carried out. */
    private Map<String, Long> versions(Set<String> roots) throws StorageException {
        Map<String, Long> versions = new ConcurrentHashMap<>();
        if (roots.size() == 1) { // Most inputs need no thread.
            addVersion(roots.iterator().next(), versions);
        } else {
            ParallelRequests.each(roots, ParallelRequests.DEFAULT_PARALLELISM, root -> addVersion(root, versions));
        }
        return versions;
    }

    private String addVersion(String root, Map<String, Long> versions) throws StorageException {
        ChangeLog.Listing log = Tables.visibleLog(storage, root);
        if (log.latest() > 0) {
            versions.put(root, log.isSettled() ? log.latest() : await(new ChangeLog(storage.table(root))));
        }
        return root;
    }

    private static long await(ChangeLog log) throws StorageException {
        try {
            return log.settle().latest();
        } catch (StorageException e) {
            for (int waits = 0; waits < MAX_WAITS && !Thread.currentThread().isInterrupted(); waits++) {
                LockSupport.parkNanos(PAUSE.toNanos());
                ChangeLog.Listing now = log.list();
                if (now.isSettled()) {
                    return now.latest();
                }
            }
            throw StorageException.temporary("The input is being changed. " + e.getMessage(), e);
        }
    }
}
