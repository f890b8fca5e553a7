package dev.jangada.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeldOutputsCodecTest {
    private static final WorkerToken HOLDER =
            WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();

    private final HeldOutputsCodec.Encoder packer = new HeldOutputsCodec.Encoder(HOLDER);

    private static List<String> unpacked(HeldOutputs held) {
        List<String> outputs = new ArrayList<>();
        HeldOutputsCodec.decode(held, (map, attempt) -> outputs.add(map + "/" + attempt));
        return outputs;
    }

    @Test
    void outputsComeOutAsTheyWentIn() {
        packer.add(0, 0);
        packer.add(7, 0);
        assertThat(unpacked(packer.encode())).containsExactly("0/0", "7/0");

        packer.add(999_999, 3);
        assertThat(unpacked(packer.encode())).containsExactly("0/0", "7/0", "999999/3");
        assertThat(packer.encode().getHolder()).isEqualTo(HOLDER);
    }

    @Test
    void outputOfAFirstAttemptTakesAboutAByte() {
        for (int map = 0; map < 100_000; map += 50) {
            packer.add(map, 0);
        }
        assertThat(packer.encode().getSerializedSize()).isLessThan(2_000 + 20);
    }

    @Test
    void rejectsMalformedEncoding() {
        packer.add(5, 0);
        assertThatThrownBy(() -> packer.add(4, 0)).isInstanceOf(IllegalArgumentException.class);

        HeldOutputs beyond =
                HeldOutputs.newBuilder().addMaps(Integer.MAX_VALUE).addMaps(1).build();
        HeldOutputs uneven = HeldOutputs.newBuilder()
                .addMaps(1)
                .addMaps(1)
                .addAttemptNumbers(1)
                .build();
        for (HeldOutputs wrong : List.of(beyond, uneven)) {
            assertThatThrownBy(() -> unpacked(wrong)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
