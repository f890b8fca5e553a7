package dev.jangada.master.ratis.storage;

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
import org.apache.ratis.util.SizeInBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the Ratis log and snapshots of a master that is not running. */
public final class OfflineLog {
    private static final Logger LOG = LoggerFactory.getLogger(OfflineLog.class);

    private static final Pattern OPEN_SEGMENT = Pattern.compile("log_inprogress_(\\d+)");
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
    private static final SizeInBytes ENTRY_MAX = SizeInBytes.valueOf(64L << 20);

    private final Path group;

    /**
     * Creates a reader.
     *
     * @param group the group's directory, which contains {@code current} and {@code sm}
     */
    public OfflineLog(Path group) {
        this.group = group;
    }

    /** Returns the position of the last entry in the log or a snapshot. Reads only the last segments. */
    TermIndex last() throws IOException {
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

    /** Reads all entries, and fails at the first corrupt one. */
    void read(Consumer<LogEntryProto> reader) throws IOException {
        for (LogSegmentPath segment : segments()) {
            read(segment, reader);
        }
    }

    /**
     * Deletes the open segment if it ends before the snapshot. Otherwise a follower could never catch up after this
     * sequence:
     *
     * <ol>
     *   <li>Its log ends at entry 50, and it installs the leader's snapshot at entry 400.
     *   <li>It crashes before it has discarded its log.
     *   <li>At the restart, Ratis deletes only closed segments. The open one still ends at 50, so Ratis rejects entry
     *       401.
     * </ol>
     */
    public void deleteObsoleteSegment(long snapshotIndex) throws IOException {
        for (LogSegmentPath segment : segments()) {
            Matcher open = OPEN_SEGMENT.matcher(segment.getPath().getFileName().toString());
            if (open.matches()) {
                deleteObsoleteSegment(segment, Long.parseLong(open.group(1)) - 1, snapshotIndex);
            }
        }
    }

    private static void deleteObsoleteSegment(LogSegmentPath open, long before, long snapshotIndex) throws IOException {
        long[] last = {before};
        read(open, entry -> last[0] = entry.getIndex());
        if (last[0] < snapshotIndex) {
            LOG.info("deleting the log up to entry {}, which the snapshot at {} covers", last[0], snapshotIndex);
            Files.delete(open.getPath());
            DurableFiles.syncParent(open.getPath());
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

    private TermIndex lastSnapshot() throws IOException {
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
