package dev.jangada.api.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that tab-separated lines parse into records, and that malformed lines are rejected with a clear message. */
class TsvLineTest {

    enum Method {
        GET,
        POST
    }

    record Client(String name, Optional<Integer> port) {}

    record Request(Client client, Method method, Instant time, double seconds, boolean cached, List<String> tags) {}

    record Visit(String user, int page, long time) {}

    record Stop(String place, long minutes) {}

    record Trip(String name, List<Stop> stops) {}

    private static Utf8 line(String text) {
        return Utf8.of(text.replace('|', '\t'));
    }

    private static String shown(Request request) {
        RecordType<Request> type = Type.record(Request.class);
        ByteSink encoded = new ByteSink(16);
        type.encode(request, encoded);
        ByteSink shown = new ByteSink(16);
        type.render(encoded.bytes(), 0, encoded.length(), shown);
        return Utf8.wrap(shown.bytes(), 0, shown.length()).toString().replace('\t', '|');
    }

    @Test
    void recordsAreShownAsColumnsAndReadFromThem() {
        Instant time = Instant.parse("2026-12-22T13:00:00.500Z");
        Request full =
                new Request(new Client("zoe", Optional.of(80)), Method.POST, time, 0.25, true, List.of("a", "", "b"));
        Request empty =
                new Request(new Client("", Optional.empty()), Method.GET, Instant.EPOCH, Double.NaN, false, List.of());
        assertThat(shown(full)).isEqualTo("zoe|80|POST|2026-12-22T13:00:00.500Z|0.25|true|a||b");
        assertThat(shown(empty)).isEqualTo("||GET|1970-01-01T00:00:00Z|NaN|false|");
        RecordType<Request> type = Type.record(Request.class);
        assertThat(type.parse(line(shown(full)))).isEqualTo(full);
        assertThat(type.parse(line(shown(empty)))).isEqualTo(empty);
        assertThat(type.parse(line(shown(full) + "\r"))).isEqualTo(full);
    }

    @Test
    void aListOfRecordsHasTheColumnsOfEach() {
        RecordType<Trip> type = Type.record(Trip.class);
        assertThat(type.parse(line("north|"))).isEqualTo(new Trip("north", List.of()));
        assertThat(type.parse(line("north|Oslo|5|Bod\u00f8|7")))
                .isEqualTo(new Trip("north", List.of(new Stop("Oslo", 5), new Stop("Bod\u00f8", 7))));
        assertRefused(
                type,
                "north|Oslo|5|7",
                "the line has 4 columns, and a Trip has 3, the last 2 repeated,"
                        + " separated by tabs (name, stops.place, stops.minutes): 'north\\tOslo\\t5\\t7'");
        assertRefused(type, "north|Oslo|5|Rome|x", "column 5 (stops.minutes) of a Trip is not a whole number: 'x'");
    }

    private static void assertRefused(RecordType<?> type, String line, String message) {
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> type.parse(line(line)))
                .withMessage(message);
    }

    static Stream<Arguments> malformedLines() {
        return Stream.of(
                Arguments.of("zoe|1|abc", "column 3 (time) of a Visit is not a whole number: 'abc'"),
                Arguments.of("zoe|1| 5", "column 3 (time) of a Visit is not a whole number: ' 5'"),
                Arguments.of("zoe|1|1.5", "column 3 (time) of a Visit is not a whole number: '1.5'"),
                Arguments.of("zoe|1|", "column 3 (time) of a Visit is not a whole number: ''"),
                Arguments.of(
                        "zoe|1|9223372036854775808",
                        "column 3 (time) of a Visit is beyond the range of a long: '9223372036854775808'"),
                Arguments.of(
                        "zoe|2147483648|1", "column 2 (page) of a Visit is beyond the range of an int: '2147483648'"),
                Arguments.of(
                        "user|page|time",
                        "column 2 (page) of a Visit is not a whole number: 'page'; if this line is a header,"
                                + " read the file with Csv.of(...).separator('\\t')"),
                Arguments.of(
                        "zoe,1,5",
                        "the line has 1 column, and a Visit has 3, separated by tabs (user, page, time): 'zoe,1,5'"),
                Arguments.of(
                        "zoe|1|5|",
                        "the line has 4 columns, and a Visit has 3, separated by tabs"
                                + " (user, page, time): 'zoe\\t1\\t5\\t'"),
                Arguments.of("", "the line has 1 column, and a Visit has 3, separated by tabs (user, page, time): ''"));
    }

    @ParameterizedTest
    @MethodSource("malformedLines")
    void invalidColumnsAreNamed(String line, String message) {
        assertRefused(Type.record(Visit.class), line, message);
    }

    record Real(double value) {}

    record Flag(boolean value) {}

    record Name(String value) {}

    record Time(Instant value) {}

    record Verb(Method value) {}

    static Stream<Arguments> columns() {
        return Stream.of(
                Arguments.of(new Real(-1500), "-1.5e3", List.of("", " 1", "1 ", "1,5", "one")),
                Arguments.of(new Flag(true), "TRUE", List.of("", "2", "yes")),
                Arguments.of(new Time(Instant.EPOCH), "1970-01-01T01:00:00+01:00", List.of("1970-01-01", "0")),
                Arguments.of(new Verb(Method.GET), "GET", List.of("get", "PUT")),
                Arguments.of(new Name("\ufffd"), "\ufffd", List.of()));
    }

    @ParameterizedTest
    @MethodSource("columns")
    void alternativeSpellingsAreAccepted(Record record, String column, List<String> others) {
        RecordType<? extends Record> type = Type.record(record.getClass());
        assertThat((Object) type.parse(Utf8.of(column))).isEqualTo(record);
        for (String other : others) {
            assertThatExceptionOfType(JobDefinitionException.class)
                    .isThrownBy(() -> type.parse(Utf8.of(other)))
                    .withMessageStartingWith("column 1 (value) of a ")
                    .withMessageEndingWith(": '" + other + "'");
        }
    }

    @Test
    void textThatIsNotUtf8IsNotGuessed() {
        Utf8 latin = Utf8.wrap("M\u00fcller".getBytes(StandardCharsets.ISO_8859_1));
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> Type.record(Name.class).parse(latin))
                .withMessageContaining("column 1 (value) of a Name is not UTF-8 (convert the file");
    }

    record Counts(String user, Map<String, Long> counts) {}

    record Early(List<String> tags, String user) {}

    record Hidden(Optional<List<String>> tags) {}

    record Table(List<List<String>> rows) {}

    record Planned(Trip trip, long time) {}

    static Stream<Arguments> recordsWithoutATextForm() {
        return Stream.of(
                Arguments.of(Counts.class, "a Counts has no text form: its component counts is a Map"),
                Arguments.of(Early.class, "its component tags is a List, which must be the last component"),
                Arguments.of(Hidden.class, "its component tags is a List"),
                Arguments.of(Table.class, "its component rows is a List"),
                Arguments.of(Planned.class, "a Planned has no text form: its component trip.stops is a List"));
    }

    @ParameterizedTest
    @MethodSource("recordsWithoutATextForm")
    void componentsWithoutATextFormAreNamed(Class<? extends Record> record, String message) {
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> EngineAccess.checkText(Type.record(record), true))
                .withMessageContaining(message);
    }
}
