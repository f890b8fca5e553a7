package dev.jangada.master.ratis.storage;

import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.master.replication.PeerHandshake.KnownPeer;
import dev.jangada.storage.fs.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The persistent record of the other masters, in the file {@code peers}. Each line has a master's member id, API
 * address, disk id, boot count, log index and start id. Guarded by this object's lock.
 */
public final class KnownPeers {
    static final String FILE = "peers";

    /** A safety limit that no real cluster reaches. */
    private static final int MAX_PEERS = 1_000;

    private static final long NANOS_BETWEEN_WRITES = 10_000_000_000L;

    private final Path directory;
    private final Map<String, KnownPeer> known = new TreeMap<>();
    /** Held while the file is written. The lock of this object is not, because a disk can hang. */
    private final Lock writing = new ReentrantLock();

    private boolean isWriteDue;
    private long writtenAt;

    private KnownPeers(Path directory) {
        this.directory = directory;
    }

    /** Reads the file in {@code directory}. If there is none, no peers are known. */
    static KnownPeers in(Path directory) throws IOException {
        KnownPeers knownPeers = new KnownPeers(directory);
        Path file = directory.resolve(FILE);
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
                knownPeers.read(file, line);
            }
        }
        return knownPeers;
    }

    private void read(Path file, String line) throws IOException {
        String[] fields = line.split(" ");
        try {
            known.put(
                    fields[0],
                    new KnownPeer(
                            fields[0],
                            fields[1],
                            fields[2],
                            Long.parseLong(fields[3]),
                            fields[5],
                            Long.parseLong(fields[4])));
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new IOException(
                    file + " is damaged (it has the line '" + line
                            + "'): delete it; the other masters keep the same information",
                    e);
        }
    }

    /** Returns the records of all masters that this one has met, including former members. */
    public synchronized List<KnownPeer> all() {
        return List.copyOf(known.values());
    }

    /**
     * Records a master's handshake. If the handshake contradicts the existing record (another disk, a lower boot count,
     * or the same count with another start id), the existing record is kept.
     *
     * <p>Otherwise a master with an old disk would overwrite the only evidence against it, and pass its next check.
     */
    public void note(PeerHandshake met, long nowNanos) throws IOException {
        remember(met, nowNanos);
        // A caller does not wait for another's write. Otherwise a disk that hangs would take all threads of the API.
        while (isWriteDue() && writing.tryLock()) {
            try {
                DurableFiles.replace(directory.resolve(FILE), takeContent());
            } finally {
                writing.unlock();
            }
        }
    }

    private synchronized boolean isWriteDue() {
        return isWriteDue;
    }

    private synchronized void remember(PeerHandshake met, long nowNanos) {
        KnownPeer before = known.get(met.master());
        boolean contradicts = before != null
                && (!before.disk().equals(met.disk())
                        || before.boot() > met.boot()
                        || (before.boot() == met.boot() && !before.start().equals(met.start())));
        if (met.disk().isEmpty() || contradicts || (before == null && known.size() >= MAX_PEERS)) {
            return;
        }
        long index = before == null ? met.index() : Math.max(before.index(), met.index());
        KnownPeer now = new KnownPeer(met.master(), met.api(), met.disk(), met.boot(), met.start(), index);
        known.put(met.master(), now);
        boolean isNews =
                before == null || before.boot() != now.boot() || !before.api().equals(now.api());
        boolean hasGrown = before != null && before.index() != index && nowNanos - writtenAt > NANOS_BETWEEN_WRITES;
        if (isNews || hasGrown) {
            isWriteDue = true;
            writtenAt = nowNanos;
        }
    }

    private synchronized byte[] takeContent() {
        isWriteDue = false;
        StringBuilder text = new StringBuilder();
        for (KnownPeer one : known.values()) {
            text.append(String.join(
                            " ", one.master(), one.api(), one.disk(), one.boot() + " " + one.index(), one.start()))
                    .append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
