package dev.jangada.benchmarks.load;

import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.codec.SnapshotCodec;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.protocol.v1.SnapshotFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.ZipFile;

/** Measures how long a master computes to write and to load a snapshot. The disk is not included. */
final class SnapshotBenchmark {
    private static final int ROUNDS = 5;

    private SnapshotBenchmark() {}

    /** Measures the snapshot in a backup, and describes the medians. */
    static String measure(Path backup) throws IOException {
        byte[] bytes;
        try (ZipFile archive = new ZipFile(backup.toFile());
                InputStream in = archive.getInputStream(archive.getEntry("snapshot"))) {
            bytes = in.readAllBytes();
        }
        long[] loads = new long[ROUNDS];
        long[] writes = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            SnapshotFile file = SnapshotFile.parseFrom(bytes);
            ClusterState state = load(file);
            long loaded = System.nanoTime();
            bytes = SnapshotCodec.encode(file.getClusterId(), file.getTerm(), file.getIndex(), state.image())
                    .toByteArray();
            loads[round] = loaded - begin;
            writes[round] = System.nanoTime() - loaded;
        }
        return String.format(
                Locale.ROOT,
                "a snapshot of %.1f MB takes %.2f s to write and %.2f s to load",
                bytes.length / 1e6,
                medianSeconds(writes),
                medianSeconds(loads));
    }

    private static ClusterState load(SnapshotFile file) throws IOException {
        try {
            ClusterState state = ClusterState.of(Codecs.STATE.decode(SavedState.parseFrom(file.getBody())));
            if (state.hash() != file.getStateHash()) {
                throw new IOException("the snapshot does not match its hash");
            }
            return state;
        } catch (MalformedMessageException e) {
            throw new IOException("the snapshot cannot be decoded", e);
        }
    }

    private static double medianSeconds(long[] nanos) {
        Arrays.sort(nanos);
        return nanos[nanos.length / 2] / 1e9;
    }
}
