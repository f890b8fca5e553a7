package dev.jangada.formats;

import static dev.jangada.formats.Signature.matches;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.common.OutputNames;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The rules that decide how the bytes of a text file are interpreted.
 *
 * <ol>
 *   <li>A file that starts with a UTF-16 or UTF-32 byte order mark is in that encoding. Any other file is UTF-8.
 *   <li>A file of lines must not have a NUL byte in its first {@value #HEAD_BYTES} bytes. This rejects binary files,
 *       and UTF-16 or UTF-32 without a byte order mark.
 *   <li>A UTF-8 byte order mark is not part of the text.
 * </ol>
 *
 * <p>A part file of a job's output is read exactly as it was written, so rules 2 and 3 do not apply to it.
 */
public final class TextEncoding {

    /** The number of bytes at the start of a file that the rules examine. */
    public static final int HEAD_BYTES = 4096;

    /** The length of a UTF-8 byte order mark. */
    static final int BOM_BYTES = 3;

    private TextEncoding() {}

    /**
     * Returns whether a file of lines can be read as it is stored, without decompression or transcoding.
     *
     * @param bytes holds the file, or at least its first {@link #HEAD_BYTES} bytes, from {@code from} to {@code to}
     * @throws FormatException if the file is not text
     */
    public static boolean isPlainText(String fileName, byte[] bytes, int from, int to) throws FormatException {
        if (Compression.detect(bytes, from, to).isPresent()
                || declaredCharset(bytes, from, to).isPresent()) {
            return false;
        }
        requireText(fileName, bytes, from, to);
        return true;
    }

    /** Does the same for a file. */
    public static boolean isPlainText(InputRange file) throws IOException {
        byte[] head = new byte[HEAD_BYTES];
        return isPlainText(file.fileName(), head, 0, file.read(0, head, 0, head.length));
    }

    /** Returns the UTF-16 or UTF-32 encoding that a byte order mark at {@code bytes[from]} declares. */
    static Optional<Charset> declaredCharset(byte[] bytes, int from, int to) {
        // The UTF-32LE mark starts with the UTF-16LE mark, so it is tested first.
        if (matches(bytes, from, to, "\u00ff\u00fe\0\0")) {
            return Optional.of(Charset.forName("UTF-32LE"));
        } else if (matches(bytes, from, to, "\0\0\u00fe\u00ff")) {
            return Optional.of(Charset.forName("UTF-32BE"));
        } else if (matches(bytes, from, to, "\u00ff\u00fe")) {
            return Optional.of(StandardCharsets.UTF_16LE);
        }
        return matches(bytes, from, to, "\u00fe\u00ff") ? Optional.of(StandardCharsets.UTF_16BE) : Optional.empty();
    }

    /** Rejects a file whose first bytes, after decompression and transcoding, show that it is not text. */
    static void requireText(String fileName, byte[] bytes, int from, int to) throws FormatException {
        int end = from + Math.min(to - from, HEAD_BYTES);
        if (Compression.detect(bytes, from, end).isPresent()) {
            throw new FormatException("file " + fileName + " is compressed twice: decompress it once");
        }
        BinaryFileType type = BinaryFileType.detect(bytes, from, end).orElse(null);
        if (type != null) {
            throw new FormatException(
                    "file " + fileName + " is " + type.description() + ", not text: " + type.advice());
        }
        if (ByteScan.count(bytes, from, end, (byte) 0) > 0 && !OutputNames.isPart(fileName)) {
            ConcatenationCheck.check(fileName, bytes, from, end, 0); // gives better advice where it applies
            int nul = from;
            while (bytes[nul] != 0) {
                nul++;
            }
            throw new FormatException("file " + fileName + " is not UTF-8 text: it has a NUL byte at byte offset "
                    + (nul - from) + "; if it is UTF-16 without a byte order mark, convert it with iconv, and if it is"
                    + " binary, remove it from the input");
        }
    }

    /**
     * Returns the total length of the UTF-8 byte order marks at the start of {@code bytes[from..to)}. There are several
     * if a file that contains only a mark was concatenated with another file.
     */
    static int bomLength(byte[] bytes, int from, int to) {
        int at = from;
        while (to - at >= BOM_BYTES
                && bytes[at] == (byte) 0xef
                && bytes[at + 1] == (byte) 0xbb
                && bytes[at + 2] == (byte) 0xbf) {
            at += BOM_BYTES;
        }
        return at - from;
    }

    /**
     * Returns the error for a part file that starts with the signature of a compression format or an encoding. The
     * bytes could also be the job's first record, so neither interpretation is safe.
     */
    public static FormatException ambiguousPart(String fileName, String format) {
        return new FormatException("file " + fileName + " is named like a part of a job's output, but starts like "
                + format + ": if it is " + format + ", add an extension to its name; if these bytes are the job's first"
                + " record, make the job write something before them");
    }
}
