package dev.jangada.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdOutputStream;
import dev.jangada.api.JobDefinition;
import dev.jangada.testsupport.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorOutputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the basic jobs on common encodings and compression formats, and compares them with direct computations. */
class InputMatrixTest {

    private static final String TEXT = text();
    /** Chinese, Japanese, Gurmukhi and Gujarati. */
    private static final String SCRIPTS =
            "\u4e2a\u662f\u4e2d\u4e0a\u4e0d\n\u3053\u3068\u3067\u3059\u300a \u0a2a\u0a70\u0a1c \u201c\u0a97\n";

    @TempDir
    private Path directory;

    private interface Compressor {
        OutputStream compress(OutputStream out) throws IOException;
    }

    /**
     * A file's stored bytes and its decoded content, with one character per byte. The file names are misleading on
     * purpose.
     */
    private record Form(String name, String file, String bytes, String content) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** A job, and a function that computes its expected output from a text. */
    private record Job(JobDefinition definition, Map<String, String> arguments, UnaryOperator<String> expected) {
        @Override
        public String toString() {
            return definition.getClass().getSimpleName() + arguments.values();
        }
    }

    private static final List<Job> JOBS = List.of(
            new Job(new WordCount(), Map.of(), InputMatrixTest::counts),
            new Job(new Grep(), Map.of("pattern", "^b.*a$"), text -> {
                Pattern pattern = Pattern.compile("b[^\n]*a");
                return join(lines(text).filter(line -> pattern.matcher(line).matches()));
            }),
            new Job(
                    new Grep(),
                    Map.of("pattern", "yza"),
                    text -> join(lines(text).filter(line -> line.contains("yza")))),
            new Job(new Sort(), Map.of(), text -> join(lines(text).sorted())));

    private static String counts(String text) {
        TreeMap<String, Integer> counts = new TreeMap<>();
        for (String word : text.split("[ \t\r\n\f\u000B]+")) {
            counts.merge(word, 1, Integer::sum);
        }
        counts.remove("");
        return join(counts.entrySet().stream().map(count -> count.getKey() + "\t" + count.getValue()));
    }

    private static Stream<String> lines(String text) {
        String ended = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
        return ended.isEmpty()
                ? Stream.empty()
                : Arrays.stream(ended.substring(0, ended.length() - 1).split("\n", -1));
    }

    private static String join(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining());
    }

    private static String text() {
        Random random = new Random(13);
        StringBuilder text = new StringBuilder("ab ");
        for (int i = 0; i < 300; i++) {
            text.append("ab\u00e9".charAt(random.nextInt(3)))
                    .append("xyz".substring(random.nextInt(3)))
                    .append("ab\u6f22".charAt(random.nextInt(3)))
                    .append(" \n\n\t".charAt(random.nextInt(4)));
        }
        return text.append("ba\n").toString();
    }

    /**
     * Returns two concatenated compressed streams with an empty one between them, as {@code cat a.gz b.gz} produces.
     */
    private static String compressed(String content, Compressor compressor) throws IOException {
        byte[] text = content.getBytes(UTF_8);
        int middle = text.length / 2;
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (int[] part : new int[][] {{0, middle}, {middle, middle}, {middle, text.length}}) {
            ByteArrayOutputStream stream = new ByteArrayOutputStream();
            try (OutputStream out = compressor.compress(stream)) {
                out.write(text, part[0], part[1] - part[0]);
            }
            file.writeBytes(stream.toByteArray());
        }
        return file.toString(ISO_8859_1);
    }

    private static List<Form> forms() throws IOException {
        String text = bytes(TEXT, UTF_8);
        String crlf = text.replace("\n", "\r\n");
        String unfinished = text.substring(0, text.length() - 1);
        String binary = noise(1, 1500).replace('\0', '\1');
        String marked = "\uFEFF" + TEXT;
        return List.of(
                new Form("plain", "in.gz", text, text),
                new Form("gzip", "in.txt", compressed(TEXT, GzipCompressorOutputStream::new), text),
                new Form("bzip2", "in.txt", compressed(TEXT, BZip2CompressorOutputStream::new), text),
                new Form("zstd", "in.txt", compressed(TEXT, ZstdOutputStream::new), text),
                new Form("xz", "in.txt", compressed(TEXT, XZCompressorOutputStream::new), text),
                new Form("lz4", "in.txt", compressed(TEXT, FramedLZ4CompressorOutputStream::new), text),
                new Form("UTF-8 mark", "in.txt", bytes("\uFEFF" + TEXT, UTF_8), text),
                new Form(
                        "joined, each with a mark",
                        "in.txt",
                        bytes(marked + "\uFEFF" + marked + "\uFEFF", UTF_8),
                        text + text),
                new Form(
                        "gzip of those",
                        "in.txt",
                        compressed(marked + marked, GzipCompressorOutputStream::new),
                        text + text),
                new Form("UTF-16", "in.txt", bytes("\uFEFF" + TEXT, UTF_16LE), text),
                new Form(
                        "UTF-16 with LF in its letters",
                        "in.txt",
                        bytes("\uFEFF" + SCRIPTS, UTF_16LE),
                        bytes(SCRIPTS, UTF_8)),
                new Form("CRLF", "in.txt", crlf, crlf),
                new Form("no last newline", "in.txt", unfinished, unfinished),
                new Form("empty", "in.txt", "", ""),
                new Form("gzip of nothing", "in.txt", compressed("", GzipCompressorOutputStream::new), ""),
                new Form("only a mark", "in.txt", bytes("\uFEFF", UTF_8), ""),
                new Form("binary", "in.txt", binary, binary));
    }

    /** Encodes a text, and returns one character per byte. */
    private static String bytes(String text, Charset charset) {
        return new String(text.getBytes(charset), ISO_8859_1);
    }

    private static String noise(int seed, int length) {
        byte[] noise = new byte[length];
        new Random(seed).nextBytes(noise);
        return new String(noise, ISO_8859_1);
    }

    static Stream<Arguments> cells() throws IOException {
        return forms().stream().flatMap(form -> JOBS.stream().map(job -> Arguments.of(form, job)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("cells")
    @Slow
    void theOutputIsRight(Form form, Job job) throws Exception {
        Files.writeString(directory.resolve(form.file()), form.bytes(), ISO_8859_1);
        for (long splitBytes : new long[] {0, 499, 61}) {
            Path place = Files.createTempDirectory(directory, "run");

            EngineRun run =
                    new EngineRun(place, 1, splitBytes).run(job.definition(), job.arguments(), directory, form.file());

            assertThat(new String(run.bytes(), ISO_8859_1))
                    .as("splits of %d bytes", splitBytes)
                    .isEqualTo(job.expected().apply(form.content()));
        }
    }

    static Stream<Arguments> compressedCells() throws IOException {
        List<String> names = List.of("gzip", "bzip2", "zstd", "xz", "lz4", "UTF-16");
        return cells().filter(cell -> names.contains(cell.get()[0].toString()));
    }

    /** The command {@code cat access.log*} produces such a file from rotated logs. */
    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("compressedCells")
    void textThatContinuesInAnotherFormIsRefused(Form form, Job job) throws Exception {
        for (String first : List.of(form.content(), form.content().strip(), "short\n")) {
            Files.writeString(directory.resolve("all"), first + form.bytes(), ISO_8859_1);
            for (long splitBytes : new long[] {0, Math.max(499, first.length())}) {
                EngineRun run = new EngineRun(Files.createTempDirectory(directory, "run"), 1, splitBytes);

                assertThatThrownBy(() -> run.run(job.definition(), job.arguments(), directory, "all"))
                        .hasMessageContaining("all continues as " + form + " at byte offset " + first.length());
            }
        }
    }

    private void assertRefused(String bytes, String why) throws IOException {
        Files.writeString(directory.resolve("all"), bytes, ISO_8859_1);
        EngineRun run = new EngineRun(Files.createTempDirectory(directory, "run"), 1, 0);
        assertThatThrownBy(() -> run.run(new WordCount(), Map.of(), directory, "all"))
                .hasMessageContaining(why);
    }

    /** Every line break in these encodings contains a NUL byte, whatever the script. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void utf16AndUtf32WithoutAByteOrderMarkAreRefused(String charset) throws IOException {
        for (String line : List.of("plain", "ok \ud83d\ude00", "\u0100dam", "\u4e00\u4e2a\u4e00\u4e0a\u4e0d\u7684")) {
            assertRefused(bytes((line + "\n").repeat(100), Charset.forName(charset)), "has a NUL byte");
        }
    }

    /** The byte order mark applies to the whole file, so appended text must be valid in that encoding. */
    @Test
    void utf16ThatContinuesWithInvalidBytesIsRefused() throws IOException {
        String wide = bytes("\uFEFFERROR one\r\n", UTF_16LE);
        assertRefused(wide + "ERROR three\r\n", "UTF-16LE");
    }

    static Stream<Arguments> compressors() {
        return Stream.of(
                Arguments.of("plain", (Compressor) out -> out),
                Arguments.of("gzip", (Compressor) GzipCompressorOutputStream::new),
                Arguments.of("zstd", (Compressor) ZstdOutputStream::new));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("compressors")
    void binaryRecordsAreSorted(String name, Compressor compressor) throws Exception {
        String noise = noise(2, 2990);
        String text = noise.substring(0, 10) + "\n" + noise.substring(11)
                + noise.substring(0, 10); // as if a newline followed
        try (OutputStream out = compressor.compress(Files.newOutputStream(directory.resolve("in")))) {
            out.write(text.getBytes(ISO_8859_1));
        }
        String expected = IntStream.range(0, 300)
                .mapToObj(i -> text.substring(10 * i, 10 * i + 10))
                .sorted()
                .collect(Collectors.joining());

        for (long splitBytes : new long[] {0, 499, 61}) {
            Path place = Files.createTempDirectory(directory, "run");
            EngineRun run =
                    new EngineRun(place, 1, splitBytes).run(new Sort(), Map.of("record", "10"), directory, "in");

            assertThat(new String(run.bytes(), ISO_8859_1)).isEqualTo(expected);
        }
    }
}
