package dev.jangada.api.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the schema tree, the table of primitives, and access to records by component. */
class SchemaTest {
    /** Texts of each primitive, in ascending order of their values. */
    private static final Map<Schema.Primitive, List<String>> SAMPLES = Map.ofEntries(
            Map.entry(Schema.Primitive.STRING, List.of("", "a", "ab", "b")),
            Map.entry(Schema.Primitive.TEXT, List.of("", "a", "ab", "b")),
            Map.entry(Schema.Primitive.BYTES, List.of("", "a", "ab", "b")),
            Map.entry(Schema.Primitive.LONG, List.of("-9223372036854775808", "-1", "0", "10")),
            Map.entry(Schema.Primitive.INT, List.of("-2147483648", "-1", "0", "10")),
            Map.entry(Schema.Primitive.DOUBLE, List.of("-Infinity", "-0.5", "0.0", "2.5", "NaN")),
            Map.entry(Schema.Primitive.BOOLEAN, List.of("false", "true")),
            Map.entry(Schema.Primitive.INSTANT, List.of("1969-12-31T23:59:59.500Z", "2026-01-31T00:00:00Z")),
            Map.entry(Schema.Primitive.SHORT, List.of("-32768", "0", "32767")),
            Map.entry(Schema.Primitive.BYTE, List.of("-128", "0", "127")),
            Map.entry(Schema.Primitive.FLOAT, List.of("-Infinity", "-0.5", "0.0", "2.5", "NaN")),
            Map.entry(Schema.Primitive.DECIMAL, List.of("-10.5", "-2", "0", "0.001", "19.90", "100")),
            Map.entry(Schema.Primitive.DATE, List.of("1969-12-31", "2026-01-31")),
            Map.entry(Schema.Primitive.TIME, List.of("00:00:01", "23:59:59")),
            Map.entry(Schema.Primitive.DATE_TIME, List.of("1969-12-31T23:59:59", "2026-01-31T00:00:01")),
            Map.entry(
                    Schema.Primitive.UUID,
                    List.of("0e8e9f0a-0000-4000-8000-000000000000", "fe8e9f0a-0000-4000-8000-000000000000")),
            Map.entry(Schema.Primitive.JSON, List.of("\"a\"", "1.50", "[1]", "null", "{}")),
            Map.entry(Schema.Primitive.EXACT_SUM, List.of("-0.5", "0.0", "2.5")));

    enum Kind {
        PAGE,
        IMAGE
    }

    record Client(String name, int port) {}

    record Request(Client client, Kind kind, Optional<Double> seconds, Map<Utf8, List<Long>> headers) {}

    @Test
    void treeFollowsTheComponents() {
        Schema.Struct client = new Schema.Struct(List.of(
                new Schema.Field("name", Schema.Primitive.STRING), new Schema.Field("port", Schema.Primitive.INT)));
        Schema.Struct request = new Schema.Struct(List.of(
                new Schema.Field("client", client),
                new Schema.Field("kind", new Schema.Enumeration(List.of("PAGE", "IMAGE"))),
                new Schema.Field("seconds", new Schema.OptionalOf(Schema.Primitive.DOUBLE)),
                new Schema.Field(
                        "headers", new Schema.MapOf(Schema.Primitive.TEXT, new Schema.ListOf(Schema.Primitive.LONG)))));
        String text = "record(client:record(name:string,port:int),kind:enum(PAGE,IMAGE),seconds:optional(double),"
                + "headers:map(text,list(long)))";

        assertThat(Schema.of(Type.of(Request.class))).isEqualTo(request).hasToString(text);
        assertThat(Schema.parse(text)).isEqualTo(request);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LONG", "long,", "long(int)", "list(long", "list(long,long)", "enum()", "record(a:long,)"})
    void malformedTextIsRejected(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schema.parse(text))
                .withMessageContaining("is not a valid schema");
    }

    @ParameterizedTest
    @EnumSource(Schema.Primitive.class)
    void primitiveIsFoundByClassAndByName(Schema.Primitive primitive) {
        assertThat(Type.of(primitive.valueClass())).isSameAs(primitive.type());
        assertThat(Schema.of(primitive.type())).isSameAs(primitive);
        assertThat(Schema.parse(primitive.toString())).isSameAs(primitive);
    }

    @ParameterizedTest
    @EnumSource(Schema.Primitive.class)
    @SuppressWarnings("unchecked") // The values come from the same primitive.
    void primitiveRoundTripsAndKeepsItsOrder(Schema.Primitive primitive) {
        Type<Object> type = (Type<Object>) primitive.type();
        List<Utf8> encodings = new ArrayList<>();
        for (String text : SAMPLES.getOrDefault(primitive, List.of())) {
            Object value = primitive.parseValue(Utf8.of(text));
            Utf8 encoded = Encoding.encode(type, value);
            ByteSink rendered = new ByteSink(16);
            type.render(encoded.bytes(), encoded.offset(), encoded.length(), rendered);

            assertThat(Utf8.wrap(rendered.bytes(), 0, rendered.length())).hasToString(text);
            assertThat(type.decoder().decode(encoded.bytes(), encoded.offset(), encoded.length()))
                    .isInstanceOf(primitive.valueClass())
                    .isEqualTo(value);
            encodings.add(encoded);
        }

        assertThat(encodings)
                .as("the samples of " + primitive)
                .hasSizeGreaterThan(1)
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void boxedComponentIsOptionalAndAConvertedOneHasItsStoredForm() {
        record Price(Long cents, char currency, Set<YearMonth> months) {}

        assertThat(Schema.of(Type.of(Price.class)))
                .hasToString("record(cents:optional(long),currency:optional(int),months:list(date))");
    }

    @Test
    void recordsAreReadAndConstructedByComponent() {
        RecordType<Client> type = Type.record(Client.class);

        assertThat(type.construct("ana", 80)).isEqualTo(new Client("ana", 80));
        assertThat(type.component(new Client("ana", 80), 0)).isEqualTo("ana");
        assertThat(type.component(new Client("ana", 80), 1)).isEqualTo(80);
        assertThatThrownBy(() -> type.component(new Client("ana", 80), 2))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    @SuppressWarnings("NullAway") // Null is the mistake under test.
    void wrongComponentsAreNamed() {
        RecordType<Client> type = Type.record(Client.class);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> type.construct("ana"))
                .withMessageContaining("has 2 components, not 1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> type.construct("ana", 80L))
                .withMessageContaining("component port");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> type.construct("ana", null))
                .withMessageContaining("component port");
    }
}
