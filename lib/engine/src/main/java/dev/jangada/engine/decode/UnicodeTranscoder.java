package dev.jangada.engine.decode;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;

/** Turns text of two or four bytes a character into UTF-8. */
final class UnicodeTranscoder {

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
                .setReader(new InputStreamReader(
                        text,
                        charset.newDecoder()
                                .onMalformedInput(CodingErrorAction.REPORT)
                                .onUnmappableCharacter(CodingErrorAction.REPORT)))
                .setCharset(StandardCharsets.UTF_8)
                .get();
    }
}
