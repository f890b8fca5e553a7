package dev.jangada.engine.decode;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.github.luben.zstd.ZstdOutputStream;
import dev.jangada.engine.task.InputException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorOutputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileDecoderTest {

    private static byte[] pack(Compression compression, byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = switch (compression) {
            case GZIP -> new GzipCompressorOutputStream(packed);
            case BZIP2 -> new BZip2CompressorOutputStream(packed);
            case XZ -> new XZCompressorOutputStream(packed);
            case ZSTD -> new ZstdOutputStream(packed).setChecksum(true);
            case LZ4 -> new FramedLZ4CompressorOutputStream(packed);
        }) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    private static byte[] read(Content content, byte[] file) throws IOException, InputException {
        FileDecoder decoder = FileDecoder.of(content, "in/f", file, 0, file.length);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (DecodedFile decoded = new DecodedFile(decoder, new ByteArrayInputStream(file), "in/f")) {
            byte[] buffer = new byte[1000];
            for (int read = decoded.read(buffer, 0, 1000); read >= 0; read = decoded.read(buffer, 0, 1000)) {
                all.write(buffer, 0, read);
            }
        }
        return all.toByteArray();
    }

    private static byte[] noise() {
        byte[] noise = new byte[20_000];
        new Random(7).nextBytes(noise);
        return noise;
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void aFileThatWasCutOffIsNamed(Compression compression) throws IOException, InputException {
        byte[] packed = pack(compression, noise());

        assertThat(read(Content.RECORDS, packed)).isEqualTo(noise());
        for (int length : new int[] {24, packed.length / 2, packed.length - 5, packed.length - 1}) {
            assertThatExceptionOfType(InputException.class)
                    .as("%d of %d bytes", length, packed.length)
                    .isThrownBy(() -> read(Content.RECORDS, Arrays.copyOf(packed, length)))
                    .withMessageContaining(
                            "file in/f is " + compression.tool() + " by its first bytes, but it is damaged, cut off")
                    .satisfies(e -> assertThat(e.getMessage()).doesNotContain("'null'"));
        }
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void aSmallFileIsNoticedWhereverItWasCutOff(Compression compression) throws IOException {
        byte[] packed = pack(compression, "one two\nthree\n".getBytes(ISO_8859_1));

        int telling = compression == Compression.GZIP ? 2 : FileDecoder.SHORT_HEAD;
        for (int length = telling; length < packed.length; length++) {
            byte[] cut = Arrays.copyOf(packed, length);
            assertThatExceptionOfType(InputException.class)
                    .as("%d of %d bytes", length, packed.length)
                    .isThrownBy(() -> read(Content.LINES, cut));
        }
    }

    /** zstd-jni 1.5.7-9 took a frame that began within its buffer for finished. */
    @ParameterizedTest
    @EnumSource(Compression.class)
    void aLaterStreamIsNoticedWhereverItWasCutOff(Compression compression) throws IOException {
        byte[] packed = pack(compression, "one two\nthree\n".getBytes(ISO_8859_1));

        for (int length = 1; length < packed.length; length++) {
            byte[] cut = Arrays.copyOf(packed, packed.length + length);
            System.arraycopy(packed, 0, cut, packed.length, length);
            assertThatExceptionOfType(InputException.class)
                    .as("%d of %d bytes of the second stream", length, packed.length)
                    .isThrownBy(() -> read(Content.LINES, cut));
        }
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void aDamagedByteIsNoticed(Compression compression) throws IOException {
        byte[] packed = pack(compression, noise());
        packed[packed.length / 2] ^= 4;

        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> read(Content.RECORDS, packed))
                .withMessageContaining("file in/f is " + compression.tool());
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void whatFollowsIsNotPassedOver(Compression compression) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(pack(compression, "one two\n".repeat(2000).getBytes(ISO_8859_1)));
        file.writeBytes("plain text\n".getBytes(ISO_8859_1));

        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> read(Content.LINES, file.toByteArray()))
                .withMessageContaining("followed by something else");
    }

    /** First bytes, each as a character. */
    @ParameterizedTest
    @CsvSource({
        "'PK\u0003\u0004', a zip archive",
        "'PAR1\u0015\u0004', a Parquet file",
        "'ORC\b\u0003\u0010', an ORC file",
        "'Obj\u0001\u0004\u0014avro.codec', an Avro file",
        "'SEQ\u0006\u0019org.apache.hadoop.io.Text', a Hadoop SequenceFile",
        "'\u0089PNG', a picture",
        "'\u00ff\u00d8\u00ff\u00e0', a picture",
        "'\u007fELF\u0002', a program",
        "'\u00ca\u00fe\u00ba\u00be', a program",
        "'%PDF-1.7', a PDF document",
        "'SQLite format 3\u0000', an SQLite database",
        "']\u0000\u0000\u0080', compressed in a way that is not supported",
        "'\u001f\u009d\u0090', compressed in a way that is not supported",
    })
    void whatIsNoTextIsNoLines(String begin, String what) throws IOException, InputException {
        refuse(begin.getBytes(ISO_8859_1), what);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void wideTextWithoutAMarkIsNoLines(String charset) throws IOException, InputException {
        refuse("\u041f\u0440\u0438\u0432\u0435\u0442 \u043c\u0438\u0440\r\n".getBytes(charset), "has a NUL byte");
        refuse("\u3053\u3093\u306b\u3061\u306f\n\u4e16\u754c\n".getBytes(charset), "has a NUL byte");
        refuse("price\t10 \u20ac\nna\u00efve\n".getBytes(charset), "has a NUL byte");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 6, 9})
    void zlibIsNoLines(int level) throws IOException, InputException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(file, new Deflater(level))) {
            out.write("one two\nthree\n".getBytes(ISO_8859_1));
        }

        refuse(file.toByteArray(), "compressed in a way that is not supported");
        assertThat(read(Content.LINES, "x^2\n".getBytes(ISO_8859_1))).hasSize(4);
    }

    @Test
    void aTarArchiveFromBeforeUstarIsNoLines() throws IOException, InputException {
        refuse(
                ("a.txt" + "\0".repeat(95) + "0000644\0" + "0000000\0".repeat(2) + "\0".repeat(388))
                        .getBytes(ISO_8859_1),
                "a tar archive");
    }

    private static void refuse(byte[] file, String what) throws IOException, InputException {
        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> read(Content.LINES, file))
                .withMessageContainingAll("file in/f ", what, ": ");
        assertThatExceptionOfType(InputException.class)
                .as("also when it is packed")
                .isThrownBy(() -> read(Content.LINES, pack(Compression.GZIP, file)))
                .withMessageContaining(what);
        assertThat(read(Content.RECORDS, file)).isEqualTo(file);
        assertThat(read(Content.DOCUMENTS, file)).isEqualTo(file);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PK\n",
                "PAR1 of 3\n",
                "ORCHESTRA\n",
                "SEQUENCE 1\n",
                "Objects\n",
                "BZh91 is a street\n",
                "Rar!\n",
                "7z\n",
                "GIF89a\n",
                "%PDF\n",
                "(\u00b5/m)\n"
            })
    void textThatBeginsAlikeIsText(String text) throws IOException, InputException {
        byte[] file = text.getBytes(ISO_8859_1);

        assertThat(read(Content.LINES, file)).isEqualTo(file);
    }

    @Test
    void aWindowThatIsTooLargeIsNoDamage() {
        byte[] windowOfOneGigabyte = "(\u00b5/\u00fd\0\u00a0\1\0\0".getBytes(ISO_8859_1);

        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> read(Content.LINES, windowOfOneGigabyte))
                .withMessageContaining("file in/f is zstd packed with a larger window than the memory here allows");
    }

    @Test
    void whatIsPackedTwiceIsNoText() throws IOException {
        byte[] twice = pack(Compression.ZSTD, pack(Compression.GZIP, noise()));

        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> read(Content.LINES, twice))
                .withMessageContaining("file in/f is compressed twice: unpack it once");
    }

    @Test
    void halfACharacterIsDamage() {
        byte[] file = "\u00ff\u00fea\0b".getBytes(ISO_8859_1);

        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> read(Content.LINES, file))
                .withMessageContaining("file in/f is UTF-16LE by its first bytes, but it is damaged");
    }
}
