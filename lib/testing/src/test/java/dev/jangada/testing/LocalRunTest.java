package dev.jangada.testing;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.STRING;
import static dev.jangada.api.type.Type.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.DataSet;
import dev.jangada.api.FixedLength;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.api.WholeFiles;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Newline;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Checks the results of jobs in a local run. */
class LocalRunTest {

    record Visit(String user, String url, long time) {}

    record User(String name, String country) {}

    record Place(String country, String url) {}

    static final class ReadsProperty implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.generate(Integer.getInteger("tasks", 1)).writeText();
        }
    }

    @Test
    void jobThatAClusterWouldRefuseIsRefused() {
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> LocalRun.of(new ReadsProperty()).run())
                .withMessageContaining("system property");
    }

    /** A job with two groupings: a join followed by a count. */
    static final class VisitsByCountry implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            KeyedDataSet<String, User> users =
                    job.read(Tsv.of(User.class), "users").keyBy(User::name);
            job.read(Tsv.of(Visit.class), "visits")
                    .keyBy(Visit::user)
                    .join(users)
                    .map((visit, user) -> new Place(user.country(), visit.url()))
                    .values()
                    .countByValue()
                    .writeText();
        }
    }

    @Test
    void severalGroupingsFollowEachOther() {
        LocalResult run = LocalRun.of(new VisitsByCountry())
                .input("visits", "ana\t/b\t100\nbob\t/a\t100\nana\t/b\t200\nana\t/a\t300\neve\t/a\t1\n")
                .input("users", "ana\tBR\nbob\tDE")
                .run();

        assertThat(run.output()).containsExactly("BR\t/a\t1", "BR\t/b\t2", "DE\t/a\t1");
        assertThat(new String(run.bytes(), UTF_8)).isEqualTo("BR\t/a\t1\nBR\t/b\t2\nDE\t/a\t1\n");
    }

    record Share(String user, long percent) {}

    @Test
    void functionOfAnAggregateReadsABroadcastVariable() {
        LocalRun run = LocalRun.of(job -> {
            DataSet<Visit> visits = job.read(Tsv.of(Visit.class));
            var total = visits.map(Visit::time).broadcastReduce(0L, Long::sum);
            visits.keyBy(Visit::user)
                    .aggregate(Share.class, all -> all.sum(visit -> 100 * visit.time() / total.get()))
                    .writeText();
        });

        assertThat(run.input("ana\t/a\t1\nbob\t/a\t2\nana\t/b\t7\n").run().output())
                .containsExactly("ana\t80", "bob\t20");
    }

    @Test
    void outputsHaveTheNamesThatTheProgramGives() {
        LocalRun run = LocalRun.of(job -> job.read(Tsv.of(User.class)).write(Text.outputBy(User::country)));

        LocalResult result = run.input("ana\tBR\nbob\tDE\neve\tBR\n").run();
        assertThat(result.outputs()).isEqualTo(Map.of("BR", List.of("ana\tBR", "eve\tBR"), "DE", List.of("bob\tDE")));
        assertThat(result.output()).containsExactly("ana\tBR", "eve\tBR", "bob\tDE");

        run.input("tom\t../PT\n");
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(run::run)
                .withMessageContaining("the output name '../PT' is invalid because it");
    }

    @Test
    void reusedDataSetIsComputedOnce() {
        AtomicInteger calls = new AtomicInteger();
        LocalResult run = LocalRun.of(job -> {
                    DataSet<String> words = job.read(Text.utf8()).flatMap(STRING, (line, out) -> {
                        calls.incrementAndGet();
                        out.context().count("lines", 1);
                        line.words().forEach(word -> out.emit(word.toString()));
                    });
                    KeyedDataSet<String, Long> all = words.countByValue();
                    words.filter(word -> word.length() > 1)
                            .keyBy(word -> word)
                            .join(all)
                            .map((word, n) -> n)
                            .writeText();
                })
                .input("a bb\nbb ccc\n")
                .run();

        assertThat(run.output()).containsExactly("bb\t2", "bb\t2", "ccc\t1");
        assertThat(run.counters()).isEqualTo(Map.of("lines", 2L));
        assertThat(calls).as("two lines in two runs").hasValue(4);
    }

    @Test
    void locationsArgumentsAndDocumentsAreAvailable() {
        assertThat(LocalRun.of(job -> {
                            long most = job.arguments().longValue("most");
                            job.read(Text.numberedUtf8())
                                    .flatMap(STRING, (line, out) -> {
                                        if (out.context().lineNumber() <= most) {
                                            out.emit(out.context().file() + ":"
                                                    + out.context().lineNumber() + ":"
                                                    + out.context().offset() + ":" + line);
                                        }
                                    })
                                    .writeText();
                        })
                        .arg("most", "2")
                        .file("logs/a", "one\ntwo\nthree\n")
                        .file("logs/b", "\ufeffx")
                        .run()
                        .output())
                .containsExactly("logs/a:1:0:one", "logs/a:2:4:two", "logs/b:1:3:x");
        assertThat(LocalRun.of(job -> job.read(WholeFiles.documents(), "pages")
                                .map(page ->
                                        page.name() + " has " + page.content().length())
                                .writeText())
                        .file("pages=index.html", "<p>\n")
                        .run()
                        .output())
                .containsExactly("index.html has 4");
    }

    @Test
    void recordsOfAFixedLengthAreBytes() {
        JobDefinition sort = job -> job.read(FixedLength.of(2))
                .flatMapToPairs(TEXT, TEXT, (bytes, out) -> out.emit(bytes.slice(0, 1), bytes))
                .sortWithinPartitions()
                .values()
                .write(FixedLength.output());
        assertThat(LocalRun.of(sort).input(new byte[] {3, 1, 2, 9, 2, 0}).run().bytes())
                .containsExactly(2, 9, 2, 0, 3, 1);
        JobDefinition copy = job -> job.read(FixedLength.of(2, Newline.LF)).write(FixedLength.output());
        assertThat(LocalRun.of(copy).input("b1\na2\na1").run().bytes())
                .asString()
                .isEqualTo("b1\na2\na1\n");
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(sort).input("abc").run())
                .withMessageContaining("1 bytes are left over at byte offset 2");
    }

    @Test
    void failureMessagesMatchThoseOfACluster() {
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(job ->
                                job.read(Text.utf8()).map(Utf8::parseLong).writeText())
                        .file("numbers", "1\nx\n")
                        .run())
                .withMessage(
                        "the map function failed at file numbers, byte offset 2: java.lang.NumberFormatException: not a"
                                + " 64-bit integer: 'x'")
                .withCauseInstanceOf(NumberFormatException.class);
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(job -> job.read(Text.utf8())
                                .flatMapToPairs(TEXT, LONG, (line, out) -> out.emit(line, 1))
                                .reduceGroups(TEXT, LONG, (key, values, out) -> {
                                    throw new IllegalStateException("no");
                                })
                                .writeText())
                        .input("a\n")
                        .run())
                .withMessage("the reduce function failed for key 'a': java.lang.IllegalStateException: no");
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() ->
                        LocalRun.of(new VisitsByCountry()).input("visits", "").run())
                .withMessageContaining("reads an input 'users' and was not given it");
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> LocalRun.of(job -> job.read(Text.utf8()).writeText())
                        .input("users", "")
                        .run())
                .withMessageContaining("reads no input 'users'");
    }

    @Test
    void linesThatWouldBeReadAsOthersAreRefused() {
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(job ->
                                job.read(Text.utf8()).map(line -> line + "\n").writeText())
                        .input("a")
                        .run())
                .withMessageContaining("'a\\n' has a line break");
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(
                                job -> job.read(Text.utf8()).countByValue().writeText())
                        .input("a\tb")
                        .run())
                .withMessageContaining("'a\\tb' has a tab");
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(job -> job.read(Text.utf8())
                                .map(line -> new Remark(line.toString()))
                                .writeText())
                        .input("a\r\n")
                        .run())
                .withMessageContaining("'a\\r' ends with a CR");
    }

    @Test
    void lineWithACrIsReadBackOrRefused() {
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(LocalRun.of(job -> job.of(List.of("a\r")).writeText())::run)
                .withMessageContaining("'a\\r' ends with a CR");
        assertThat(LocalRun.of(job -> job.readText().map(String::length).writeText())
                        .file("part-r-00000.txt", "a\rb\rc\n")
                        .run()
                        .output())
                .containsExactly("5");
    }

    record Remark(String text) {}

    @Test
    void byteOrderMarksAreLeftOutAsOnACluster() {
        assertThat(LocalRun.of(job -> job.read(Text.utf8()).writeText())
                        .file("joined", "\ufeffa\n\ufeff\ufeffb\n\ufeff")
                        .file("out/part-r-00000", "\ufeffc\n\ufeffd\n")
                        .run()
                        .output())
                .containsExactly("a", "b", "\ufeffc", "\ufeffd");
    }

    /** A lossy type that encodes only the integer part. */
    private static final class Whole implements Type<Double> {
        @Override
        public String name() {
            return "WHOLE";
        }

        @Override
        public void encode(Double value, ByteSink out) {
            LONG.encode(value.longValue(), out);
        }

        @Override
        public Decoder<Double> decoder() {
            Decoder<Long> numbers = LONG.decoder();
            return (bytes, offset, length) ->
                    numbers.decode(bytes, offset, length).doubleValue();
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            LONG.render(bytes, offset, length, out);
        }
    }

    @Test
    void stateThatATypeDoesNotEncodeIsLostInTheShuffle() {
        assertThat(LocalRun.of(job -> job.read(Text.utf8())
                                .flatMapToPairs(TEXT, new Whole(), (line, out) -> out.emit(Utf8.of("sum"), 1.75))
                                .mapGroups((key, values) -> {
                                    double sum = 0;
                                    for (double value : values) {
                                        sum += value;
                                    }
                                    return sum;
                                })
                                .writeText())
                        .input("a\nb")
                        .run()
                        .output())
                .containsExactly("sum\t2.0");
    }

    @Test
    void emptyInputAndDiscardGiveNoOutput() {
        assertThat(LocalRun.of(job -> job.read(Text.utf8()).countByValue().writeText())
                        .input("")
                        .run()
                        .output())
                .isEqualTo(List.of());
        assertThat(LocalRun.of(job -> job.generate(3).discard()).run().output()).isEmpty();
    }
}
