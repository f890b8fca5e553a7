package dev.jangada.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ExternalTableTest {

    @Test
    void queryTakesTheRestAsItIsAndOtherValuesHaveEscapes() {
        ExternalTable table =
                ExternalTable.parse("postgres://ana@db/shop/?replace.name=a%26b+c&query=SELECT 5 % 2 & 1 ?x=");

        assertThat(table.name()).isEqualTo("postgresql://ana@db/shop");
        assertThat(table.options()).isEqualTo(Map.of("replace.name", "a&b+c", "query", "SELECT 5 % 2 & 1 ?x="));
    }

    @Test
    void grantsSeeATableWithoutItsSnapshotAndOptions() {
        assertThat(ExternalTable.tableOf("iceberg://lake/db/sales@12?append")).isEqualTo("iceberg://lake/db/sales");
        assertThat(ExternalTable.tableOf("postgresql://ana@db/shop/a@b?secret=x"))
                .isEqualTo("postgresql://ana@db/shop/a@b");
    }

    @Test
    void appendIsAddedOnceAndCannotBeTurnedOffByAValue() {
        assertThat(ExternalTable.appending(ExternalTable.appending("iceberg://a/b/c")))
                .isEqualTo("iceberg://a/b/c?append");
        assertThatThrownBy(() ->
                        ExternalTable.parse("iceberg://a/b/c?append=false").checkOptions("append", "append"))
                .hasMessageContaining("takes no value");
    }
}
