package dev.jangada.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OfferedResourcesTest {
    private static final String CUDA = "CUDA_VISIBLE_DEVICES";

    private static WorkerConfiguration worker(String declared, boolean isEmbedded) {
        return new WorkerConfiguration(
                "w1",
                List.of("m:1"),
                Path.of("w1"),
                10_000,
                DataPortSettings.ofLoopback(),
                ExecutorSettings.childJvms(1),
                Duration.ZERO,
                "",
                false,
                0,
                false,
                declared,
                isEmbedded);
    }

    @Test
    void workerHasMemoryAndNoGpusByDefault() {
        OfferedResources offered = OfferedResources.of(worker("", false), Map.of("SECRET", "x"));

        assertThat(offered.amounts()).containsOnlyKeys("memory");
        assertThat(offered.variables()).containsEntry("OMP_NUM_THREADS", "1").hasSize(6);
    }

    @Test
    void declaredGpusAreHiddenFromOtherTasks() {
        OfferedResources offered = OfferedResources.of(worker("gpu=2,memory=1GiB,db=3", false), Map.of());

        assertThat(offered.amounts()).isEqualTo(Map.of("gpu", 2L, "memory", 1L << 30, "db", 3L));
        assertThat(offered.gpus()).containsExactly("0", "1");
        assertThat(offered.variables()).containsEntry(CUDA, "");
    }

    @Test
    void inheritedDevicesAreUsed() {
        OfferedResources embedded = OfferedResources.of(worker("", true), Map.of(CUDA, "3,GPU-1a,-1,4"));

        assertThat(embedded.gpus()).containsExactly("3", "GPU-1a");
        assertThat(embedded.variables()).containsEntry(CUDA, "3,GPU-1a,-1,4");
        assertThat(OfferedResources.of(worker("gpu=1", false), Map.of(CUDA, "3,5"))
                        .gpus())
                .containsExactly("3");
        assertThat(OfferedResources.of(worker("", false), Map.of(CUDA, "")).gpus())
                .isEmpty();
        assertThatThrownBy(() -> OfferedResources.of(worker("gpu=2", false), Map.of(CUDA, "3")))
                .hasMessageContaining("at most gpu=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gpu", "gpu=-1", "GPU=1", "memory=64", "memory=lots"})
    void invalidDeclarationNamesTheOption(String declared) {
        assertThat(worker(declared, false).problems())
                .singleElement()
                .asString()
                .startsWith("--resource " + declared + " is invalid");
    }
}
