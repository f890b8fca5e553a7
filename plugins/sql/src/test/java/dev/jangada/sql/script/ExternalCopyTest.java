package dev.jangada.sql.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExternalCopyTest {
    private static final String TABLE = "iceberg://lake/db/sales";

    private static Copy copy(String options) {
        return Script.parse("COPY (SELECT 1) TO '" + TABLE + "'" + options, Map.of())
                .copy()
                .orElseThrow();
    }

    @Test
    void tableIsReplacedOnlyOnRequestUnlikeAFile() {
        assertThat(copy("").overwrites()).isFalse();
        assertThat(copy(" (OVERWRITE)").overwrites()).isTrue();
    }

    @Test
    void tableIsAppendedToAndKnowsItsPartitions() {
        assertThat(copy(" (APPEND)").path()).isEqualTo(TABLE + "?append");
        assertThat(copy(" (APPEND false)").path()).isEqualTo(TABLE);
        assertThat(copy(" (REPLACE_PARTITIONS ('day=1'))").replaced()).contains(List.of("day=1"));
    }
}
