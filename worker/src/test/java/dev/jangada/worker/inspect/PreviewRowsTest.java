package dev.jangada.worker.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.PreviewTable;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PreviewRowsTest {
    private static PreviewTable.Builder table(int rowCount, int columns, int length) {
        Map<String, @Nullable String> row = new LinkedHashMap<>();
        for (int column = 0; column < columns; column++) {
            row.put("c" + column, "x".repeat(length));
        }
        PreviewRows rows = new PreviewRows();
        for (int i = 0; i < rowCount; i++) {
            rows.add(row);
        }
        return rows.table(Map.of());
    }

    @Test
    void eachBoundHasANoticeOnlyIfSomethingIsLeftOut() {
        assertThat(table(20, 1, 200).getGapsList()).isEmpty();
        assertThat(table(1, 250, 1).getGapsList()).isEmpty();

        assertThat(table(21, 1, 1).getGapsList()).containsExactly("More rows follow.");
        assertThat(table(10, 60, 200).getGapsList()).containsExactly("More rows follow.");
        assertThat(table(1, 251, 1).getGapsList()).containsExactly("Only the first 250 columns are shown.");
        assertThat(table(1, 1, 201).getGapsList()).singleElement().asString().contains("200 characters");
    }
}
