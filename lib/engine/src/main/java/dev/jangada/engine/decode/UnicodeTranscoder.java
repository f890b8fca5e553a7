package dev.jangada.engine.decode;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.function.IntPredicate;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;

/** Turns text of two or four bytes a character into UTF-8. */
final class UnicodeTranscoder {

    /** So many characters tell that text is UTF-16 though it does not say so. */
    private static final int ENOUGH = 8;

    private UnicodeTranscoder() {}

    /** The encoding that the mark at the start of a text tells, or null. The mark of UTF-32 begins like that of UTF-16. */
    static @Nullable Charset marked(Magic magic) {
        if (magic.startsWith("\u00ff\u00fe\0\0")) {
            return Charset.forName("UTF-32LE");
        }
        if (magic.startsWith("\0\0\u00fe\u00ff")) {
            return Charset.forName("UTF-32BE");
        }
        if (magic.startsWith("\u00ff\u00fe")) {
            return StandardCharsets.UTF_16LE;
        }
        return magic.startsWith("\u00fe\u00ff") ? StandardCharsets.UTF_16BE : null;
    }

    /** The encoding of a text without a mark, or null. */
    static @Nullable Charset unmarked(Magic magic) {
        for (int at = 1; at < magic.length(); at++) {
            if (beginsAt(magic, at)) {
                return null; // Files were joined, and the reader says so.
            }
        }
        for (boolean isLittle : new boolean[] {true, false}) {
            String order = isLittle ? "LE" : "BE";
            if (isUtf32(units(magic, Integer.BYTES, isLittle))) {
                return Charset.forName("UTF-32" + order);
            }
            if (isUtf16(units(magic, Character.BYTES, isLittle), magic)) {
                return Charset.forName("UTF-16" + order);
            }
        }
        return null;
    }

    private static int[] units(Magic magic, int width, boolean isLittle) {
        int[] units = new int[magic.length() / width];
        for (int i = 0; i < units.length * width; i++) {
            int place = isLittle ? i % width : width - 1 - i % width;
            units[i / width] |= magic.at(i) << (Byte.SIZE * place);
        }
        return units;
    }

    /** One of four bytes is always 0 there, and another one nearly so. */
    private static boolean isUtf32(int[] units) {
        return units.length > 1
                && count(units, unit -> isText(unit) && Character.isValidCodePoint(unit)) == units.length;
    }

    /**
     * Most of its characters have a high byte of 0, or at least its line breaks and a few others. Some, such as U+4E00, have a low byte of
     * 0; but where there are such, and all is UTF-8 too, it may be that with some NUL in it.
     */
    private static boolean isUtf16(int[] units, Magic magic) {
        if (count(units, UnicodeTranscoder::isText) < units.length) {
            return false;
        }
        int narrow = count(units, unit -> unit <= 0xff);
        int breaks = count(units, unit -> unit == '\n' || unit == '\r');
        boolean mayBeBytes = count(units, unit -> (unit & 0xff) == 0) > 0 && magic.isUtf8();
        return (narrow >= ENOUGH && narrow >= units.length * 3 / 4) || (breaks > 0 && narrow > 1 && !mayBeBytes);
    }

    private static int count(int[] units, IntPredicate wanted) {
        int count = 0;
        for (int unit : units) {
            count += wanted.test(unit) ? 1 : 0;
        }
        return count;
    }

    /** Whether a mark of UTF-16 is at a place, with two characters of Latin-1 behind it. */
    static boolean beginsAt(Magic magic, int at) {
        boolean isLittle = magic.has(at, "\u00ff\u00fe");
        if (!isLittle && !magic.has(at, "\u00fe\u00ff")) {
            return false;
        }
        int low = at + (isLittle ? 2 : 3);
        int high = at + (isLittle ? 3 : 2);
        return magic.at(high) == 0 && magic.at(high + 2) == 0 && isText(magic.at(low)) && isText(magic.at(low + 2));
    }

    private static boolean isText(int character) {
        return (character >= '\t' && character <= '\r') || character >= ' ';
    }

    /** The same text in UTF-8, with its mark. What is no such text is an error. */
    static InputStream toUtf8(InputStream text, Charset charset) throws IOException {
        return ReaderInputStream.builder()
                .setReader(new JoinedTextGuard(new InputStreamReader(
                        text,
                        charset.newDecoder()
                                .onMalformedInput(CodingErrorAction.REPORT)
                                .onUnmappableCharacter(CodingErrorAction.REPORT))))
                .setCharset(StandardCharsets.UTF_8)
                .get();
    }
}
