package dev.jangada.master.ratis.workaround;

import dev.jangada.storage.fs.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.SizeInBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and repairs the Ratis log and snapshots of a master that is not running. */
public final class OfflineLog {
    private static final Logger LOG = LoggerFactory.getLogger(OfflineLog.class);

    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
    private static final SizeInBytes ENTRY_MAX = SizeInBytes.valueOf(64L << 20);

    /** The group's directory, which contains {@code current} and {@code sm}. */
    private final Path group;

    public OfflineLog(Path group) {
        this.group = group;
    }

    /** Returns the position of the last entry in the log or a snapshot. Reads only the last segments. */
    public TermIndex last() throws IOException {
        List<LogSegmentPath> segments = segments();
        TermIndex[] last = {lastSnapshot()};
        for (int i = segments.size() - 1; i >= 0; i--) {
            int entries = read(segments.get(i), entry -> last[0] = later(last[0], entry));
            if (entries > 0) {
                break;
            }
        }
        return last[0];
    }

    /** Returns the index of the first entry in the log's segments, or -1 if there is no segment. */
    public long firstIndex() throws IOException {
        List<LogSegmentPath> segments = Files.isDirectory(group.resolve("current")) ? segments() : List.of();
        return segments.isEmpty() ? -1 : first(segments.get(0));
    }

    /**
     * Completes or undoes the changes that a crash has interrupted, and syncs the result.
     *
     * @throws IOException if the log is damaged in a way that no crash explains
     */
    public void repair() throws IOException {
        repairSnapshotDirectory();
        long snapshot = lastSnapshot().getIndex();
        long committed = CommitMark.read(group);
        List<LogSegmentPath> segments = segments();
        finishTruncation(segments, snapshot, committed);
        if (!segments.isEmpty()) {
            long end = repairLast(segments.get(segments.size() - 1), committed);
            finishPurge(segments(), end, snapshot);
        }
        // Ratis treats all that it reads at its start as durable. Without the sync:
        //  1. The process is killed after it has written entry 10, and before it has synced it.
        //  2. It restarts, reads entry 10 from the page cache, and acknowledges it.
        //  3. The power fails, and the entry is lost.
        DurableFiles.syncTree(group);
    }

    /**
     * Fails if entries that this master has applied are gone. A log that is cut between two entries, or that lacks its
     * last segment, looks valid otherwise.
     */
    public void refuseShortLog() throws IOException {
        long last = last().getIndex();
        long committed = CommitMark.read(group);
        if (last < committed) {
            throw new IOException("it ends with entry " + last + ", but this master has applied entry " + committed);
        }
    }

    /**
     * To install a snapshot, Ratis renames {@code sm} to {@code sm.tmpTIME}, and then a directory in {@code tmp} to
     * {@code sm}.
     */
    private void repairSnapshotDirectory() throws IOException {
        List<Path> replaced = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(group, "sm.tmp*")) {
            files.forEach(replaced::add);
        }
        replaced.sort(Comparator.reverseOrder());
        for (Path old : replaced) {
            if (Files.exists(group.resolve("sm"))) {
                FileUtils.deleteFully(old);
            } else {
                Files.move(old, group.resolve("sm"));
            }
        }
        FileUtils.deleteFully(group.resolve("tmp"));
    }

    /**
     * Deletes an open segment that follows a gap of uncommitted entries. When Ratis removes the entries of a deposed
     * leader, it deletes the closed segments before the open one.
     */
    private static void finishTruncation(List<LogSegmentPath> segments, long snapshot, long committed)
            throws IOException {
        int last = segments.size() - 1;
        if (last < 0 || !isOpen(segments.get(last)) || committed == CommitMark.NONE) {
            return;
        }
        long before = Math.max(snapshot, last == 0 ? -1 : namedEnd(segments.get(last - 1)));
        if (first(segments.get(last)) > before + 1 && committed <= before) {
            delete(segments.remove(last), "a crash interrupted its removal");
        }
    }

    /** Repairs the last segment, and returns the index of its last entry. */
    private static long repairLast(LogSegmentPath segment, long committed) throws IOException {
        if (isOpen(segment)) {
            TornTail.repair(segment.getPath(), first(segment), committed);
        }
        long end = first(segment) + read(segment, entry -> {}) - 1;
        // Ratis truncates a closed segment before it renames it. It would later look for the file under the new name.
        if (!isOpen(segment) && end < namedEnd(segment) && end >= Math.max(first(segment), committed)) {
            Files.move(segment.getPath(), segment.getPath().resolveSibling("log_" + first(segment) + "-" + end));
        }
        return end;
    }

    /**
     * Deletes the segments before a gap that the snapshot covers. Ratis purges the newest segment first, so a crash can
     * leave such a gap, with which Ratis does not start.
     *
     * <p>The gap may also be at the end. Otherwise a follower could never catch up after this sequence:
     *
     * <ol>
     *   <li>Its log ends at entry 50, and it installs the leader's snapshot at entry 400.
     *   <li>It crashes before it has discarded its log.
     *   <li>At the restart, Ratis deletes only closed segments. The open one still ends at 50, so Ratis rejects entry
     *       401.
     * </ol>
     */
    private static void finishPurge(List<LogSegmentPath> segments, long end, long snapshot) throws IOException {
        int obsolete = end < snapshot ? segments.size() : 0;
        for (int i = obsolete + 1; i < segments.size() && first(segments.get(i)) <= snapshot + 1; i++) {
            if (first(segments.get(i)) > namedEnd(segments.get(i - 1)) + 1) {
                obsolete = i;
            }
        }
        for (LogSegmentPath segment : segments.subList(0, obsolete)) {
            delete(segment, "the snapshot covers it");
        }
    }

    private static void delete(LogSegmentPath segment, String why) throws IOException {
        LOG.info("deleting the log segment {}: {}", segment.getPath(), why);
        Files.delete(segment.getPath());
    }

    private static boolean isOpen(LogSegmentPath segment) {
        return segment.getPath().getFileName().toString().startsWith("log_inprogress_");
    }

    private static long first(LogSegmentPath segment) {
        return Long.parseLong(segment.getPath().getFileName().toString().replaceAll("^\\D+|-.*", ""));
    }

    /** Returns the last number in the name, which is the index of the last entry of a closed segment. */
    private static long namedEnd(LogSegmentPath segment) {
        return Long.parseLong(segment.getPath().getFileName().toString().replaceAll(".*\\D", ""));
    }

    /** Reads all entries, and fails at the first corrupt one. */
    public void read(Consumer<LogEntryProto> reader) throws IOException {
        for (LogSegmentPath segment : segments()) {
            read(segment, reader);
        }
    }

    private static TermIndex later(TermIndex place, LogEntryProto entry) {
        return entry.getIndex() > place.getIndex() ? TermIndex.valueOf(entry.getTerm(), entry.getIndex()) : place;
    }

    private static int read(LogSegmentPath segment, Consumer<LogEntryProto> reader) throws IOException {
        return LogSegment.readSegmentFile(
                segment.getPath().toFile(), segment.getStartEnd(), ENTRY_MAX, CorruptionPolicy.EXCEPTION, null, reader);
    }

    private List<LogSegmentPath> segments() throws IOException {
        List<LogSegmentPath> segments = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(group.resolve("current"), "log_*")) {
            for (Path file : files) {
                LogSegmentPath segment = LogSegmentPath.matchLogSegment(file);
                if (segment != null) {
                    segments.add(segment);
                }
            }
        }
        segments.sort(Comparator.comparing(LogSegmentPath::getStartEnd));
        return segments;
    }

    /** Returns the path that the snapshot at {@code place} has. */
    public Path snapshotFile(TermIndex place) {
        return group.resolve("sm").resolve("snapshot." + place.getTerm() + "_" + place.getIndex());
    }

    /** Returns the position of the latest snapshot. Its index is -1 if there is none. */
    public TermIndex lastSnapshot() throws IOException {
        TermIndex last = TermIndex.valueOf(0, -1);
        Path snapshots = group.resolve("sm");
        if (Files.isDirectory(snapshots)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(snapshots, "snapshot.*")) {
                for (Path file : files) {
                    Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
                    if (name.matches() && Long.parseLong(name.group(2)) > last.getIndex()) {
                        last = TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
                    }
                }
            }
        }
        return last;
    }
}
