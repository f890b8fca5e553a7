package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages a segment that Ratis has written, repairs it, and lets Ratis read it. */
class TornTailTest {
    private static final int[] SIZES = {20, 140, 3, 284, 56, 900, 1100, 130};

    /** This entry has one byte before the end of a sector, and that byte has one bit. */
    private static final int STRADDLING = 4;

    /** The data of this entry is mostly zeros, like a sector that was not written. */
    private static final int ZEROS = 6;

    private static final int SECTOR = 512;

    @TempDir
    private Path group;

    private final List<LogEntryProto> entries = new ArrayList<>();

    /** The offset at which each entry starts, and then the end of the last one. */
    private final List<Integer> starts = new ArrayList<>(List.of(8));

    private Path segment;
    private byte[] whole;

    @BeforeEach
    void write() throws IOException {
        segment = Files.createDirectory(group.resolve("current")).resolve("log_inprogress_0");
        Random random = new Random(1);
        try (var out = new SegmentedRaftLogOutputStream(
                segment.toFile(), false, 4096, 4096, ByteBuffer.allocateDirect(4096))) {
            for (int size : SIZES) {
                byte[] data = new byte[size];
                random.nextBytes(data);
                if (entries.size() == ZEROS) {
                    Arrays.fill(data, 10, size - 10, (byte) 0);
                }
                LogEntryProto entry = LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(entries.size())
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                        .build();
                out.write(entry);
                starts.add(end() + CodedOutputStream.computeMessageSizeNoTag(entry) + Integer.BYTES);
                entries.add(entry);
            }
        }
        whole = Arrays.copyOf(Files.readAllBytes(segment), 4096);
        assertThat(starts.get(STRADDLING)).isEqualTo(SECTOR - 1);
        assertThat(whole[SECTOR - 1]).isEqualTo((byte) 64);
    }

    static int endOfEntry(byte[] segment, int start) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(segment, start, segment.length - start);
        return in.readRawVarint32() + Integer.BYTES + start + in.getTotalBytesRead();
    }

    private int end() {
        return starts.get(starts.size() - 1);
    }

    private void mark(long index) throws IOException {
        CommitMark mark = new CommitMark();
        mark.open(group);
        mark.advance(index);
        mark.close();
    }

    private List<LogEntryProto> recover(byte[] content) throws IOException {
        Files.write(segment, content);
        OfflineLog log = new OfflineLog(group);
        TornTail.repair(segment, 0, CommitMark.read(group));
        log.refuseShortLog();

        List<LogEntryProto> read = new ArrayList<>();
        log.read(read::add);
        return read;
    }

    private void assertKeepsEntriesBefore(int offset, byte[] content) throws IOException {
        int intact = (int) starts.stream().skip(1).filter(end -> end <= offset).count();
        List<LogEntryProto> read = recover(content);
        assertThat(read)
                .as("cut at %d", offset)
                .hasSizeGreaterThanOrEqualTo(intact)
                .isEqualTo(entries.subList(0, read.size()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Slow
    void writeMayEndAtAnyByte(boolean isPreallocated) throws IOException {
        for (int cut = 0; cut <= end(); cut++) {
            assertKeepsEntriesBefore(
                    cut, Arrays.copyOf(Arrays.copyOf(whole, cut), isPreallocated ? whole.length : cut));
        }
    }

    @Test
    void anySectorsOfAWriteMayBeMissing() throws IOException {
        int sectors = end() / SECTOR + 1;
        for (int synced : starts) {
            for (int missing = 1; missing < 1 << sectors; missing++) {
                byte[] content = whole.clone();
                int firstLost = end();
                for (int offset = end() - 1; offset >= synced; offset--) {
                    if ((missing >> (offset / SECTOR) & 1) == 1) {
                        content[offset] = 0;
                        firstLost = offset;
                    }
                }
                assertKeepsEntriesBefore(firstLost, content);
            }
        }
    }

    /** There is no mark here, as for entries that this master has acknowledged but not yet applied. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Slow
    void flippedBitNeverLosesAnEntry(boolean isPreallocated) {
        for (int bit = 0; bit < Byte.SIZE * end(); bit += isInsideData(bit / Byte.SIZE) ? 37 : 1) {
            byte[] content = Arrays.copyOf(whole, isPreallocated ? whole.length : end());
            content[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            try {
                assertThat(recover(content)).as("bit %d", bit).isEqualTo(entries);
            } catch (IOException refused) {
                assertThat(refused).hasMessageContaining("is damaged");
                assertThat(segment).hasBinaryContent(content);
            }
        }
    }

    private boolean isInsideData(int offset) {
        return starts.stream().allMatch(start -> Math.abs(offset - start) > 16);
    }

    @Test
    void garbageBeforeTheTailIsRefusedWithoutAMark() {
        Random random = new Random(2);
        for (int start : starts.subList(0, ZEROS)) {
            for (int round = 0; round < 100; round++) {
                byte[] content = whole.clone();
                for (int offset = start; offset < start + 8; offset++) {
                    content[offset] = (byte) (1 + random.nextInt(255));
                }
                assertThatIOException().as("round %d at %d", round, start).isThrownBy(() -> recover(content));
            }
        }
    }

    @Test
    void erasedHeaderIsRefused() {
        Arrays.fill(whole, 0, SECTOR, (byte) 0);
        assertThatIOException().isThrownBy(() -> recover(whole)).withMessageContaining("the header of");
    }

    @Test
    void committedEntryIsNeverDropped() throws IOException {
        mark(entries.size() - 1);
        for (int cut = starts.get(0); cut < end(); cut++) {
            byte[] content = Arrays.copyOf(Arrays.copyOf(whole, cut), whole.length);
            if (!Arrays.equals(content, whole)) {
                assertThatIOException().as("cut at %d", cut).isThrownBy(() -> recover(content));
            }
        }
    }

    @Test
    void markOnlyAdvancesAndIsIgnoredIfDamaged() throws IOException {
        mark(5);
        mark(3);
        assertThat(CommitMark.read(group)).isEqualTo(5);
        Files.write(group.resolve(CommitMark.FILE), new byte[16]);
        assertThat(CommitMark.read(group)).isEqualTo(CommitMark.NONE);
    }
}
