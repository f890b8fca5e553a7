package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the encoding that {@code jangada schema} proposes for a CSV file. A job never guesses one. */
public final class SuggestedEncoding {
    private static final int HEAD_BYTES = 16 << 20;

    private SuggestedEncoding() {}

    /**
     * Returns the encoding of a file, and says in {@code notes} if it is a guess.
     *
     * @throws FormatException if several encodings fit
     */
    public static Charset of(InputRange file, List<String> notes) throws IOException {
        byte[] bytes = CsvHead.of(file, HEAD_BYTES).bytes();
        if (decodes(UTF_8, bytes)) {
            return UTF_8;
        }
        notes.add("Guessed the encoding, because the file is not UTF-8. If letters look wrong, pass --encoding.");
        // In a Western language, most letters beyond ASCII stand alone.
        long wide = IntStream.range(0, bytes.length).filter(i -> bytes[i] < 0).count();
        long pairs = IntStream.range(1, bytes.length)
                .filter(i -> bytes[i] < 0 && bytes[i - 1] < 0)
                .count();
        if (pairs > 2 && 3 * pairs > wide) {
            List<String> possible = CsvDialect.DOUBLE_BYTE_CHARSETS.stream()
                    .limit(5)
                    .filter(name -> Charset.isSupported(name) && isStandardText(Charset.forName(name), bytes))
                    .toList();
            if (possible.size() == 1) {
                return Charset.forName(possible.get(0));
            }
            throw new FormatException("file " + file.fileName() + " is not UTF-8: name its encoding with"
                    + " encoding(...) or --encoding."
                    + " It may be " + possible.stream().map(name -> name + ", ").collect(Collectors.joining())
                    + "windows-1251 or windows-1252");
        }
        Charset western = Charset.forName("windows-1252");
        return decodes(western, bytes) ? western : ISO_8859_1;
    }

    /** A wrong encoding may decode all bytes, but then it gives characters for private use. */
    private static boolean isStandardText(Charset charset, byte[] bytes) {
        String text = new String(bytes, charset);
        return decodes(charset, bytes)
                && 100
                                * text.chars()
                                        .filter(c -> Character.getType(c) == Character.PRIVATE_USE)
                                        .count()
                        <= text.chars().filter(c -> c > 0x7f).count();
    }

    static boolean decodes(Charset charset, byte[] bytes) {
        try {
            charset.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
