package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.state.ClusterImage;
import dev.jangada.protocol.v1.SavedState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that snapshots of every format still decode to the same state. */
class GoldenStateTest {
    private static final String KIND = "state";
    private static final String NEWEST = "v1";

    /** A small artificial state in which every component differs from its default. */
    @BeforeAll
    static void create() throws Exception {
        ClusterImage image = (ClusterImage) RecordFiller.ofShortLists().fill(ClusterImage.class);
        GoldenFiles.createIfAsked(
                GoldenFiles.version(KIND, NEWEST).resolve("state.bin"),
                Codecs.STATE.encode(image).toByteArray());
    }

    static Stream<Path> versions() throws Exception {
        return GoldenFiles.versions(KIND).stream();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void goldenSnapshotDecodesToExpectedState(Path version) throws Exception {
        SavedState saved = SavedState.parseFrom(Files.readAllBytes(version.resolve("state.bin")));
        ClusterImage image = Codecs.STATE.decode(saved);
        GoldenFiles.check(version.resolve("state.txt"), image.toString());
        assertThat(Codecs.STATE.decode(
                        SavedState.parseFrom(Codecs.STATE.encode(image).toByteArray())))
                .isEqualTo(image);
    }
}
