package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.KeyValue;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.KeyValueType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The columns of a table of pairs. */
class PairsTest {
    record Place(String country, String city) {}

    @SuppressWarnings("unchecked") // Each type is that of its value.
    private static List<String> csv(Object key, Object value) throws IOException {
        var type = new KeyValueType((Type<Object>) Type.of(key.getClass()), (Type<Object>) Type.of(value.getClass()));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (WriteFormat.Writer<Object> writer = Csv.output().open(file, type)) {
            writer.write(new KeyValue<>(key, value));
        }
        return file.toString(UTF_8).lines().toList();
    }

    @Test
    void singleValuesAreNamedKeyAndValue() throws IOException {
        assertThat(csv("a", 2L)).containsExactly("key,value", "a,2");
    }

    @Test
    void recordsAreSpreadOverColumns() throws IOException {
        assertThat(csv(new Place("BR", "Rio"), 2L)).containsExactly("country,city,value", "BR,Rio,2");
        assertThat(csv(2L, new Place("BR", "Rio"))).containsExactly("key,country,city", "2,BR,Rio");
    }

    @Test
    void repeatedColumnNameIsRefused() {
        Place rio = new Place("BR", "Rio");

        assertThatThrownBy(() -> csv(rio, rio)).hasMessageContaining("a column of the same name");
    }
}
