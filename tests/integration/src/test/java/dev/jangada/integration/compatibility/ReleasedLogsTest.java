package dev.jangada.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.LogFormat;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.AppliedCore.LogPosition;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.simulator.Simulation;
import dev.jangada.simulator.model.RaftEntry;
import dev.jangada.simulator.schedule.Schedule;
import dev.jangada.simulator.schedule.ScheduleGenerator;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the logs and snapshots that each release recorded from simulated clusters with faults. After every entry,
 * this build must have the state that the release had.
 *
 * <p>A file has, for each entry: its term and index, its bytes, the state hash after it, and a snapshot or no bytes.
 */
class ReleasedLogsTest {
    private static final String CLUSTER = "sim";
    private static final int LOGS = 40;
    private static final int SNAPSHOTS_PER_LOG = 3;

    @BeforeAll
    static void record() throws IOException {
        Optional<Path> release = Baseline.recording();
        if (release.isEmpty()) {
            return;
        }
        Path directory = Files.createDirectories(release.get().resolve("logs"));
        List<Schedule> schedules = LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> ScheduleGenerator.generate(seed, Schedule.Mode.LIVENESS))
                .filter(schedule -> !schedule.hasUpgrades()) // A later release gives their format a meaning.
                .limit(LOGS)
                .toList();
        for (Schedule schedule : schedules) {
            write(Simulation.log(schedule), directory.resolve("seed-" + schedule.seed() + ".gz"));
        }
    }

    private static void write(List<RaftEntry> log, Path file) throws IOException {
        List<RaftEntry> entries =
                log.stream().filter(entry -> !entry.isOfLibrary()).toList();
        AppliedCore core = new AppliedCore(CLUSTER, LogFormat.latest());
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            for (int i = 0; i < entries.size(); i++) {
                RaftEntry entry = entries.get(i);
                core.apply(
                        new LogPosition(entry.term(), entry.index()),
                        entry.bytes().asReadOnlyByteBuffer());
                boolean hasSnapshot = (i + 1) % (entries.size() / (SNAPSHOTS_PER_LOG + 1) + 1) == 0;
                byte[] snapshot =
                        hasSnapshot ? Codecs.STATE.encode(core.freeze().image()).toByteArray() : new byte[0];
                out.writeLong(entry.term());
                out.writeLong(entry.index());
                out.writeInt(entry.bytes().size());
                entry.bytes().writeTo(out);
                out.writeLong(core.digest().hash());
                out.writeInt(snapshot.length);
                out.write(snapshot);
            }
        }
    }

    static List<Path> logs() throws IOException {
        List<Path> logs = new ArrayList<>();
        for (Path release : Baseline.releases()) {
            try (Stream<Path> files = Files.list(release.resolve("logs"))) {
                logs.addAll(files.sorted().toList());
            }
        }
        return logs;
    }

    @ParameterizedTest
    @MethodSource("logs")
    void releasedLogKeepsItsMeaning(Path log) throws Exception {
        DataInputStream in;
        try (InputStream file = new GZIPInputStream(Files.newInputStream(log))) {
            in = new DataInputStream(new ByteArrayInputStream(file.readAllBytes()));
        }
        AppliedCore core = new AppliedCore(CLUSTER, LogFormat.latest());
        while (in.available() > 0) {
            LogPosition place = new LogPosition(in.readLong(), in.readLong());
            AppliedCore.Outcome outcome = core.apply(place, ByteBuffer.wrap(in.readNBytes(in.readInt())));
            long hash = in.readLong();
            assertThat(core.digest().hash())
                    .as(() -> "the state after entry " + place.index() + " of " + log + ", which is now decided as "
                            + outcome.decisions() + "; make the change depend on a new log format")
                    .isEqualTo(hash);
            byte[] snapshot = in.readNBytes(in.readInt());
            if (snapshot.length > 0) {
                core = new AppliedCore(CLUSTER, LogFormat.latest());
                core.restore(ClusterState.of(Codecs.STATE.decode(SavedState.parseFrom(snapshot))), place);
                assertThat(core.digest().hash())
                        .as("the snapshot at entry %d of %s", place.index(), log)
                        .isEqualTo(hash);
            }
        }
    }
}
