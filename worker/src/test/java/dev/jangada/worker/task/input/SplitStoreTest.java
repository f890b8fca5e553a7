package dev.jangada.worker.task.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.Split;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.worker.job.NoOutput;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SplitStoreTest {
    private final OutputArea area = new InMemoryStorage().area();

    private static List<Split> splits(int filesEach) {
        return IntStream.range(0, 50)
                .mapToObj(number -> new Split(
                        number,
                        IntStream.range(0, filesEach)
                                .mapToObj(file -> new FileRange(file + "n".repeat(100), "f", 0, number, 0, 7))
                                .toList()))
                .toList();
    }

    @Test
    void manyNamesStayOutOfTheReplicatedState() throws IOException {
        List<Split> splits = splits(400);
        List<byte[]> references = SplitStore.encode(splits, area);

        for (int i = 0; i < splits.size(); i++) {
            assertThat(references.get(i)).hasSize(SplitStore.REFERENCE_BYTES);
            assertThat(SplitStore.resolve(references.get(i), area)).isEqualTo(splits.get(i));
        }
    }

    @Test
    void smallPlanAndJobWithoutOutputNeedNoStore() throws IOException {
        assertThat(Split.decode(SplitStore.encode(splits(2), area).get(0)).ranges())
                .hasSize(2);
        assertThat(Split.decode(SplitStore.encode(splits(400), new NoOutput()).get(0))
                        .ranges())
                .hasSize(400);
    }

    @Test
    void missingOrDamagedPageIsRefused() throws IOException {
        byte[] reference = SplitStore.encode(splits(400), area).get(0);
        OutputArea other = new InMemoryStorage().area();
        assertThatThrownBy(() -> SplitStore.resolve(reference, other)).hasMessageContaining("missing or damaged");

        String name = "splits" + HexFormat.of().formatHex(reference, 1, 17);
        byte[] page = area.readWriteOnce(name).orElseThrow().clone();
        page[20] ^= 1;
        other.createWriteOnce(name, page);
        assertThatThrownBy(() -> SplitStore.resolve(reference, other)).hasMessageContaining("missing or damaged");
    }
}
