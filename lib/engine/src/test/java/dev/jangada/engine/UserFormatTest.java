package dev.jangada.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.FixedLength;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.Newline;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.formats.ContentStream;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalRun;
import dev.jangada.testing.LocalRunException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the contract of user-defined formats, in the engine and in {@link LocalRun}. */
class UserFormatTest {

    @TempDir
    private Path work;

    private enum Mistake {
        NONE,
        IGNORES_THE_END_OF_THE_RANGE,
        SWALLOWS_FAILURES,
        STOPS_IF_NOTHING_IS_AVAILABLE,
        READS_BY_POSITION,
        DEPENDS_ON_THE_RANGE
    }

    /** Reads each byte as a digit. '!' marks a corrupt file, '?' triggers a bug, and a letter is a bad record. */
    private record Digits(Mistake mistake) implements ReadFormat<Long> {
        @Override
        public String id() {
            return "digits";
        }

        @Override
        public Type<Long> type() {
            return Type.LONG;
        }

        @Override
        public Splitting splitting() {
            return Splitting.BYTES;
        }

        @Override
        public Reader<Long> open(InputRange range) throws IOException {
            InputStream in = range.openStream(range.start());
            return new Reader<>() {
                private long count;
                private int current;

                @Override
                public boolean next() throws IOException {
                    if (range.start() + count >= range.end() && mistake != Mistake.IGNORES_THE_END_OF_THE_RANGE) {
                        return false;
                    }
                    if (mistake == Mistake.STOPS_IF_NOTHING_IS_AVAILABLE && in.available() == 0) {
                        return false;
                    } else if (mistake == Mistake.READS_BY_POSITION) {
                        range.read(0, new byte[1], 0, 1);
                    }
                    current = readByte(in);
                    if (current == '!') {
                        throw new FormatException("file " + range.fileName() + " is corrupt");
                    } else if (current == '?') {
                        throw new IllegalStateException("a bug");
                    }
                    count += current < 0 ? 0 : 1;
                    return current >= 0;
                }

                @Override
                public Long record() {
                    return Long.parseLong(Character.toString(current))
                            + (mistake == Mistake.DEPENDS_ON_THE_RANGE ? range.start() : 0);
                }

                @Override
                public long offset() {
                    return range.start() + count - 1;
                }

                @Override
                public long bytesRead() {
                    return count;
                }
            };
        }

        private int readByte(InputStream in) throws IOException {
            try {
                return in.read();
            } catch (IOException e) {
                if (mistake == Mistake.SWALLOWS_FAILURES) {
                    return -1;
                }
                throw e;
            }
        }
    }

    /** Writes numbers between brackets. It cannot write 8, and has a bug for 9. */
    private record Bracketed(String extension) implements WriteFormat<Long> {
        @Override
        public String id() {
            return "bracketed";
        }

        @Override
        public Writer<Long> open(OutputStream part, Type<Long> type) throws IOException {
            part.write('[');
            return new Writer<>() {
                @Override
                public void write(Long number) throws IOException {
                    if (number == 8) {
                        throw new FormatException("8 cannot be written");
                    } else if (number == 9) {
                        throw new IllegalStateException("a bug");
                    }
                    part.write(number.toString().getBytes(ISO_8859_1));
                }

                @Override
                public void close() throws IOException {
                    part.write(']');
                    part.close();
                }
            };
        }
    }

    private static final Digits DIGITS = new Digits(Mistake.NONE);
    private static final Bracketed BRACKETED = new Bracketed(".txt");
    private static final JobDefinition COPY = job -> job.read(DIGITS).write(BRACKETED);

    private String run(JobDefinition job, byte[] content, long splitBytes) throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("f", content);
        new LocalJob(job, storage, work).splitBytes(splitBytes).run();
        return storage.output();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(file)) {
            out.write(bytes(text));
        }
        return file.toByteArray();
    }

    private void assertBothFail(JobDefinition job, String content, String message) {
        assertThatThrownBy(() -> run(job, bytes(content), 0)).as("the engine").hasMessageContaining(message);
        assertThatThrownBy(() -> LocalRun.of(job).file("f", content).run())
                .as("LocalRun")
                .hasMessageContaining(message);
    }

    @Test
    void eachTaskWritesACompleteFileWithTheExtension() throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("f", "12345");

        Counters counters = new LocalJob(COPY, storage, work).splitBytes(3).run();

        assertThat(storage.parts()).containsOnlyKeys("part-m-00000.txt", "part-m-00001.txt");
        assertThat(storage.output()).isEqualTo("[123][45]");
        assertThat(counters.get(Counter.MAP_INPUT_BYTES)).isEqualTo(5);
        assertThat(counters.get(Counter.OUTPUT_RECORDS)).isEqualTo(5);
        assertThat(LocalRun.of(COPY).file("f", "12345").run().output()).containsExactly("[12345]");
    }

    @Test
    void aPartWithoutRecordsHasItsHeaderAndFooter() throws Exception {
        assertThat(run(COPY, new byte[0], 0)).isEqualTo("[]");
        assertThat(LocalRun.of(COPY).file("f", "").run().output()).containsExactly("[]");
    }

    @Test
    void theKeysAndValuesOfAGroupingAreWrittenAsObjects() throws Exception {
        JobDefinition sorted =
                job -> job.read(DIGITS).orderBy(by -> by.asc(n -> n)).write(BRACKETED);
        JobDefinition distinct = job -> job.read(DIGITS).distinct().write(BRACKETED);

        assertThat(run(sorted, bytes("3121"), 2)).isEqualTo("[1123]");
        assertThat(run(distinct, bytes("3121"), 2)).isEqualTo("[312]");
        assertThat(LocalRun.of(sorted).file("f", "3121").run().output()).containsExactly("[1123]");
    }

    @Test
    void aCompressedFileIsDecompressedAndNotSplit() throws Exception {
        assertThat(run(COPY, gzip("12345"), 3)).isEqualTo("[12345]");
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(COPY).file("f", gzip("12345")).run())
                .withMessageContaining("LocalRun does not decompress");
    }

    @Test
    void availableBytesAreReportedUntilTheEnd() throws Exception {
        JobDefinition job = builder ->
                builder.read(new Digits(Mistake.STOPS_IF_NOTHING_IS_AVAILABLE)).write(BRACKETED);
        assertThat(run(job, bytes("12345"), 0)).isEqualTo("[12345]");
        assertThat(run(job, gzip("12345"), 0)).isEqualTo("[12345]");
    }

    @Test
    void aStreamFillsTheBufferExceptAtTheEnd() throws IOException {
        InputStream in = new ContentStream(
                new SequenceInputStream(new ByteArrayInputStream(bytes("12")), new ByteArrayInputStream(bytes("345"))));
        byte[] buffer = new byte[4];
        assertThat(in.available()).isOne();
        assertThat(in.read(buffer)).isEqualTo(4);
        assertThat(buffer).isEqualTo(bytes("1234"));
        assertThat(in.read(buffer)).isOne();
        assertThat(in.available()).isZero();
        assertThat(in.read(buffer)).isEqualTo(-1);
    }

    @Test
    void aCompressedFileCannotBeReadByPosition() {
        JobDefinition job =
                builder -> builder.read(new Digits(Mistake.READS_BY_POSITION)).write(BRACKETED);
        assertThatThrownBy(() -> run(job, gzip("12345"), 0)).hasMessageContaining("decompress the file first");
    }

    @Test
    void localRunDetectsRecordsThatDependOnTheRange() {
        assertThatThrownBy(() -> LocalRun.of(job -> job.read(new Digits(Mistake.DEPENDS_ON_THE_RANGE))
                                .writeText())
                        .file("f", "12345")
                        .run())
                .hasMessageContaining("reads different records");
    }

    @Test
    @SuppressWarnings("NullAway")
    void recordsWithANullTypeAreNotDiscarded() {
        assertBothFail(
                job -> job.read(DIGITS).transform(null, () -> digit -> {}).writeText(), "1", "type is null");
    }

    @Test
    void aWriterGetsNoStringThatWasDecodedFromInvalidText() {
        WriteFormat<String> strings = new WriteFormat<>() {
            @Override
            public String id() {
                return "strings";
            }

            @Override
            public String extension() {
                return ".txt";
            }

            @Override
            public Writer<String> open(OutputStream part, Type<String> type) {
                return text -> part.write(bytes(text));
            }
        };
        JobDefinition job = builder ->
                builder.read(Text.utf8()).map(line -> line.toString()).write(strings);
        assertThatThrownBy(() -> run(job, bytes("Müller\n"), 0)).hasMessageContaining("not UTF-8");
    }

    @Test
    void aShortLastRecordIsNotCompletedWithItsNewline() {
        assertBothFail(
                job -> job.read(FixedLength.of(4, Newline.LF)).write(FixedLength.output()), "aaaa\nccc\n", "left over");
    }

    @Test
    void parsedRecordsThatAreUsedTwiceAreReadOnce() throws Exception {
        JobDefinition twice = job -> {
            DataSet<Long> digits = job.read(DIGITS);
            digits.union(digits.map(n -> n + 1)).distinct().write(BRACKETED);
        };
        InMemoryStorage storage = new InMemoryStorage().with("f", "15");
        LocalJob job = new LocalJob(twice, storage, work);

        job.run();

        assertThat(storage.output()).isEqualTo("[1526]");
        assertThat(job.steps()).as("one step to parse, and one to group").isEqualTo(2);
    }

    @Test
    void aBadRecordIsLocatedAndCanBeSkipped() throws Exception {
        assertBothFail(COPY, "1x3", "failed at file f, byte offset 1: java.lang.NumberFormatException");

        InMemoryStorage storage = new InMemoryStorage().with("f", "1x3");
        new LocalJob(COPY, storage, work).skip(1).run();
        assertThat(storage.output()).isEqualTo("[13]");
    }

    @Test
    void failuresOfAFormatAreReportedAlike() {
        assertBothFail(COPY, "1!", "file f is corrupt");
        assertBothFail(COPY, "1?", "the format 'digits' failed to read file f: java.lang.IllegalStateException: a bug");
        assertBothFail(COPY, "18", "8 cannot be written");
        assertBothFail(COPY, "19", "the format 'bracketed' failed to write the output");
    }

    @Test
    void aFailureOfAReaderOrWriterIsNotABadRecord() {
        for (String content : new String[] {"1?", "19"}) {
            assertThatExceptionOfType(UserCodeException.class)
                    .isThrownBy(() -> run(COPY, bytes(content), 0))
                    .satisfies(failure -> assertThat(failure.position()).isEmpty());
        }
    }

    @Test
    void aReaderCannotHideATruncatedFile() throws IOException {
        byte[] whole = gzip("12345");
        JobDefinition job =
                define -> define.read(new Digits(Mistake.SWALLOWS_FAILURES)).writeText();

        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> run(job, Arrays.copyOf(whole, whole.length - 3), 0))
                .withMessageContaining("file f starts like gzip, but is corrupt, truncated");
    }

    @Test
    void aFunctionCannotHideAFailureOfTheWriter() {
        JobDefinition job = define -> define.read(DIGITS)
                .flatMap(Type.LONG, (number, out) -> {
                    try {
                        out.emit(number);
                    } catch (RuntimeException e) {
                        out.context().count("ignored", 1);
                    }
                })
                .write(BRACKETED);

        assertBothFail(job, "181", "8 cannot be written");
    }

    @Test
    void localRunDetectsAReaderThatIgnoresItsRange() {
        JobDefinition job = define ->
                define.read(new Digits(Mistake.IGNORES_THE_END_OF_THE_RANGE)).writeText();

        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(job).file("f", "123").run())
                .withMessageContaining(
                        "the format 'digits' reads different records from file f when the file is split");
    }

    @ParameterizedTest
    @ValueSource(strings = {"txt", ".", "./x", ".a..b", ".files", ".abcdefghijklmnopqrstuvwxyz0123456"})
    void anInvalidExtensionIsRejected(String extension) {
        JobDefinition job =
                define -> define.read(Text.utf8()).map(Utf8::parseLong).write(new Bracketed(extension));

        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> LocalRun.of(job).input("1").run())
                .withMessageContaining("the format 'bracketed' has the invalid extension");
    }
}
