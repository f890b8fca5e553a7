package dev.jangada.common.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaCodecTest {
    enum Kind {
        PAGE,
        IMAGE
    }

    record Inner(String name, int number) {}

    record Visit(Inner who, Kind kind, Instant time, Optional<Double> seconds, boolean isNew, List<String> tags) {}

    record Counts(Map<String, List<Long>> byWord) {}

    @Test
    void recordIsShownAndEncodedWithoutItsClass() {
        Visit visit =
                new Visit(new Inner("a\0b", -1), Kind.IMAGE, Instant.EPOCH, Optional.empty(), true, List.of("x", "y"));
        Utf8 encoded = Encoding.encode(Type.of(Visit.class), visit);
        SchemaCodec schema =
                SchemaCodec.parse("record(who:record(name:string,number:int),kind:enum(PAGE,IMAGE),time:instant,"
                        + "seconds:optional(double),isNew:boolean,tags:list(string))");

        assertThat(SchemaCodec.of(Type.of(Visit.class))).isEqualTo(schema);
        assertThat(schema.render(encoded)).hasToString("a\0b\t-1\tIMAGE\t1970-01-01T00:00:00Z\t\ttrue\tx\ty");
        assertThat(schema.encode(schema.render(encoded)))
                .isEqualTo(Encoding.encode(Type.of(Visit.class).asKey(), visit));
    }

    @Test
    void mapIsRenderedButCannotBeParsed() {
        SchemaCodec schema = SchemaCodec.of(Type.of(Counts.class));

        assertThat(schema.render(Encoding.encode(Type.of(Counts.class), new Counts(Map.of("a", List.of(1L))))))
                .hasToString("a\t1");
        assertThatThrownBy(() -> schema.encode(Utf8.of("a\t1"))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void ambiguousTextIsReported() {
        ByteSink out = new ByteSink(8);

        assertThat(SchemaCodec.TEXT.render(Utf8.of("a\tb"), true, out)).isTrue();
        assertThat(SchemaCodec.TEXT.render(Utf8.of("a\tb"), false, out)).isFalse();
        assertThat(SchemaCodec.TEXT.render(Utf8.of("a\nb"), true, out)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "char", "list", "record(", "record(a)", "map(long)"})
    void malformedSchemasAreRejected(String text) {
        assertThatThrownBy(() -> SchemaCodec.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
