package dev.jangada.engine.decode;

import dev.jangada.api.internal.OutputNames;
import dev.jangada.engine.task.InputException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides by a file's first bytes, never by its name, how its content is read: as it is, unpacked, or turned into UTF-8.
 * Refuses what is surely something else.
 */
public final class FileDecoder {

    /** How many first bytes are looked at. */
    public static final int HEAD = Magic.BYTES;

    /** How many of them tell a compression. */
    public static final int SHORT_HEAD = 10;

    private static final int BUFFER = 64 << 10;
    /** Of the magic numbers of each {@link Compression}, and of the marks of UTF-16. */
    private static final boolean[] SECOND_BYTES = table("\u008bZ7\u00b5*\"\u00fe\u00ff");

    private final Content content;
    private final String displayName;
    private final @Nullable Compression compression;
    private final @Nullable Charset charset;

    private FileDecoder(
            Content content, String displayName, @Nullable Compression compression, @Nullable Charset charset) {
        this.content = content;
        this.displayName = displayName;
        this.compression = compression;
        this.charset = charset;
    }

    /**
     * The decoder for a file.
     *
     * @param bytes an array with the file's first bytes, {@link #HEAD} of them if it has so many
     * @throws InputException if the job cannot take it for what it wants
     */
    public static FileDecoder of(Content content, String displayName, byte[] bytes, int from, int to)
            throws InputException {
        Magic magic = new Magic(Arrays.copyOfRange(bytes, from, Math.min(to, from + HEAD)));
        Compression compression = Compression.of(magic);
        Charset charset = compression == null ? charset(content, displayName, magic) : null;
        return new FileDecoder(content, displayName, compression, charset);
    }

    /** The compression or wide encoding of a file that surely begins at {@code bytes[from]}, or null. Cheap where none does. */
    public static @Nullable String formatAt(byte[] bytes, int from, int to) {
        if (to - from < Integer.BYTES || !SECOND_BYTES[bytes[from + 1] & 0xff]) {
            return null;
        }
        Magic magic = new Magic(Arrays.copyOfRange(bytes, from, Math.min(to, from + SHORT_HEAD)));
        Compression compression = Compression.of(magic);
        if (compression != null) {
            return compression.tool();
        }
        return UnicodeTranscoder.beginsAt(magic, 0) ? "UTF-16" : null;
    }

    private static boolean[] table(String latin1) {
        boolean[] table = new boolean[1 << Byte.SIZE];
        latin1.chars().forEach(each -> table[each] = true);
        return table;
    }

    /** Whether the file is read as it is, and may be cut anywhere. */
    public boolean isPlain() {
        return compression == null && charset == null;
    }

    /** What the file is, in a word. */
    public String format() {
        if (compression != null) {
            return compression.tool();
        }
        return charset == null ? "plain" : charset.name();
    }

    /**
     * The content, from the start of the file to its end.
     *
     * @param file all bytes of the file
     * @throws IOException if it is damaged, as reading what this returns does
     */
    public InputStream decode(InputStream file) throws IOException, InputException {
        InputStream buffered = new BufferedInputStream(file, BUFFER);
        if (compression == null) {
            return charset == null ? buffered : UnicodeTranscoder.toUtf8(buffered, charset);
        }
        InputStream unpacked = new BufferedInputStream(compression.unpack(buffered), BUFFER);
        try {
            return unpackedText(unpacked);
        } catch (IOException | InputException | RuntimeException e) {
            unpacked.close();
            throw e;
        }
    }

    private InputStream unpackedText(InputStream unpacked) throws IOException, InputException {
        unpacked.mark(HEAD);
        Magic magic = new Magic(unpacked.readNBytes(HEAD));
        unpacked.reset();
        if (content == Content.LINES && Compression.of(magic) != null) {
            throw refused(displayName, "is compressed twice: unpack it once");
        }
        Charset inner = charset(content, displayName, magic);
        return inner == null ? unpacked : UnicodeTranscoder.toUtf8(unpacked, inner);
    }

    private static @Nullable Charset charset(Content content, String displayName, Magic magic) throws InputException {
        if (content == Content.RECORDS) {
            return null;
        }
        ForeignFormat foreign = content == Content.LINES ? ForeignFormat.of(magic) : null;
        if (foreign != null) {
            throw refused(displayName, "is " + foreign.name() + ", not text: " + foreign.remedy());
        }
        Charset marked = UnicodeTranscoder.marked(magic);
        if (content == Content.LINES && marked == null && !OutputNames.isPart(displayName)) {
            rejectNul(displayName, magic);
        }
        return marked;
    }

    private static void rejectNul(String displayName, Magic magic) throws InputException {
        int nul = IntStream.range(0, magic.length())
                .filter(at -> magic.at(at) == 0)
                .findFirst()
                .orElse(-1);
        byte[] head = magic.bytes();
        // ConcatenationCheck gives better advice where it applies.
        if (nul >= 0 && IntStream.range(0, head.length).allMatch(at -> formatAt(head, at, head.length) == null)) {
            throw refused(
                    displayName,
                    "is not UTF-8 text: it has a NUL byte at byte offset " + nul
                            + "; if it is UTF-16 without a byte order mark, convert it with iconv, and if it is binary, remove it from the input");
        }
    }

    private static InputException refused(String displayName, String why) {
        return new InputException("file " + displayName + " " + why);
    }
}
