package dev.jangada.engine.decode;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Names a kind of file that people have and no job reads as text, by first bytes that no text has.
 *
 * @param name what it is
 * @param remedy how to get text out of it
 * @param begins whether a file begins like that
 */
record ForeignFormat(String name, String remedy, Predicate<Magic> begins) {

    private static final String AS_TEXT = "write it as CSV or JSON lines with the program that made it";

    private static final String LEAVE_OUT = "leave it out, by a pattern such as 'DIR/*.txt'";
    private static final List<ForeignFormat> ALL = List.of(
            new ForeignFormat(
                    "a zip archive",
                    "unpack it with unzip",
                    magic -> magic.startsWith("PK\3\4") || magic.startsWith("PK\5\6") || magic.startsWith("PK\7\b")),
            new ForeignFormat(
                    "a tar archive",
                    "unpack it with tar -xf",
                    magic -> (magic.has(257, "ustar") && magic.hasControls(0, 257))
                            || (magic.has(99, "\0" + "000") && magic.has(107, "\0"))), // the name's end and the mode
            new ForeignFormat(
                    "a 7z archive", "unpack it with 7z x", magic -> magic.startsWith("7z\u00bc\u00af'\u001c")),
            new ForeignFormat("a rar archive", "unpack it with unrar x", magic -> magic.startsWith("Rar!\u001a\7")),
            new ForeignFormat(
                    "a Parquet file",
                    AS_TEXT,
                    magic -> magic.startsWith("PAR1\u0015") || magic.startsWith("PARE\u0015")),
            new ForeignFormat("an ORC file", AS_TEXT, magic -> magic.startsWith("ORC") && magic.hasControls(3, 16)),
            new ForeignFormat("an Arrow file", AS_TEXT, magic -> magic.startsWith("ARROW1\0\0")),
            new ForeignFormat(
                    "a part of a named data set", "read it as data:NAME", magic -> magic.startsWith("JGDTAB\0")),
            new ForeignFormat("an Avro file", AS_TEXT, magic -> magic.startsWith("Obj\1")),
            new ForeignFormat(
                    "a Hadoop SequenceFile",
                    "write it as text with hadoop fs -text",
                    magic -> magic.startsWith("SEQ") && magic.hasControls(3, 4)),
            new ForeignFormat("an SQLite database", AS_TEXT, magic -> magic.startsWith("SQLite format 3\0")),
            new ForeignFormat(
                    "an Office document",
                    "save it as text or CSV",
                    magic -> magic.startsWith("\u00d0\u00cf\u0011\u00e0\u00a1\u00b1\u001a\u00e1")),
            new ForeignFormat(
                    "a picture",
                    LEAVE_OUT,
                    magic -> magic.startsWith("\u0089PNG")
                            || magic.startsWith("\u00ff\u00d8\u00ff")
                            || (magic.startsWith("GIF8") && magic.hasControls(6, 16))),
            new ForeignFormat(
                    "a program",
                    LEAVE_OUT,
                    magic -> magic.startsWith("\u007fELF") || magic.startsWith("\u00ca\u00fe\u00ba\u00be")),
            new ForeignFormat("a PDF document", "get its text with pdftotext", magic -> magic.startsWith("%PDF-1.")),
            new ForeignFormat(
                    "compressed in a way that is not supported",
                    "unpack it, or pack it with gzip or zstd",
                    magic -> magic.startsWith("\u001f\u009d") // compress
                            || magic.startsWith("]\0\0") // lzma before it was xz
                            || isZlib(magic)
                            || magic.startsWith("LZIP\1")
                            || magic.startsWith("\u0002!L\u0018") // lz4 before it had frames
                            || magic.startsWith("\u0089LZO\0")
                            || magic.startsWith("\u00ff\u0006\0\0sNaPpY")));

    /** As Hadoop's {@code .deflate} files are (RFC 1950). Text may begin with two of these four pairs of bytes. */
    private static boolean isZlib(Magic magic) {
        return magic.startsWith("x\u009c")
                || magic.startsWith("x\1")
                || ((magic.startsWith("x^") || magic.startsWith("x\u00da")) && magic.hasControls(2, Magic.BYTES));
    }

    /** What a file is that is no text, or null. */
    static @Nullable ForeignFormat of(Magic magic) {
        for (ForeignFormat each : ALL) {
            if (each.begins.test(magic)) {
                return each;
            }
        }
        return null;
    }
}
