package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A CSV or JSON table that we have written is described with the types that its writer had. */
class WrittenTypesTest {
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Flat(int count, float share, BigDecimal price, byte[] raw, String iso, Optional<Long> none) {}

    record Nested(List<Short> sizes, Map<String, BigDecimal> prices, Instant precise) {}

    private static final List<Flat> FLAT = List.of(flat("1.5"), flat("0.125"));

    private static Flat flat(String price) {
        return new Flat(1, Float.NaN, new BigDecimal(price), new byte[] {1}, "2026-01-02", Optional.empty());
    }

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Part(String name, byte[] content, String types) {
        ListedFile listed() {
            return new ListedFile(name, content.length, types);
        }
    }

    @SuppressWarnings("unchecked")
    private static Part write(TableOutput format, List<?> records) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        WriteFormat.Writer<Object> writer =
                format.open(file, (Type<Object>) Type.of(records.get(0).getClass()));
        for (Object record : records) {
            writer.write(record);
        }
        writer.close();
        String types = ((RecordedTypes.Source) writer).recordedTypes().text();
        return new Part("part" + format.extension(), file.toByteArray(), types);
    }

    private static Map<String, String> types(Part... parts) throws IOException {
        List<ListedFile> files = List.of(parts).stream().map(Part::listed).toList();
        return new TableSurvey(TableOptions.DEFAULT, files)
                .run((file, survey) -> survey.read(new ByteArrayRange(
                        file.name(), parts[files.indexOf(file)].content(), 0, (int) file.length(), false)))
                .describe()
                .types();
    }

    @Test
    void columnsKeepTheirTypes() throws IOException {
        for (TableOutput format : List.of(Csv.output(), Json.output())) {
            assertThat(types(write(format, FLAT)).values())
                    .containsExactly("int", "float", "decimal(38,3)", "bytes", "string", "long");
        }
    }

    @Test
    void nestedValuesKeepTheirTypesUnlessNotAllLanguagesHaveThem() throws IOException {
        Nested row = new Nested(List.of((short) 1), Map.of("a", new BigDecimal("1.50")), Instant.ofEpochSecond(0, 1));

        assertThat(types(write(Json.output(), List.of(row))).values())
                .containsExactly("list(short)", "record(a:decimal(38,2))", "string");
    }

    @Test
    void typesAreDetectedIfAnotherProgramHasWrittenSomeFiles() throws IOException {
        Part ours = write(Json.output(), FLAT);

        assertThat(types(ours, new Part("other.json", ours.content(), "")))
                .containsEntry("count", "long")
                .containsEntry("price", "double");
    }

    @Test
    void unionOfFullSetsDoesNotDependOnTheDivisionOfRows() {
        List<Integer> members =
                IntStream.range(0, 3 * RecordedTypes.MAX_ENTRIES).boxed().collect(Collectors.toList());
        RecordedTypes whole = recorded(members);
        Collections.shuffle(members, new Random(1));
        RecordedTypes union = recorded(members.subList(0, members.size() / 2));
        union.addAll(
                recorded(members.subList(members.size() / 2, members.size())).entries());

        assertThat(union.entries()).isEqualTo(whole.entries()).hasSize(RecordedTypes.MAX_ENTRIES);
        assertThat(union.at(RecordedTypes.Path.ROW.member("z"))).containsExactly("bytes");
    }

    private static RecordedTypes recorded(List<Integer> members) {
        RecordedTypes types = new RecordedTypes();
        members.forEach(member -> types.add(RecordedTypes.Path.ROW.member("a").member("m" + member), "long"));
        types.add(RecordedTypes.Path.ROW.member("z"), "bytes");
        return types;
    }
}
