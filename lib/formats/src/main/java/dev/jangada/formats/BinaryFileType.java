package dev.jangada.formats;

import java.util.List;
import java.util.Optional;

/**
 * A binary file type that users give to a text job by mistake. The check for NUL bytes in {@link TextEncoding} rejects
 * almost all binary files; this list only adds types that deserve specific advice or may start without a NUL.
 *
 * @param description completes the sentence "the file is ..."
 * @param advice how to get text from such a file
 * @param offset the position of the signature in the file
 * @param signature bytes that no plausible text has at that position
 */
record BinaryFileType(String description, String advice, int offset, String signature) {

    private static final String UNSUPPORTED = "compressed in an unsupported format";
    private static final String RECOMPRESS = "decompress it, or compress it with gzip or zstd";

    private static final List<BinaryFileType> ALL = List.of(
            new BinaryFileType("a zip archive", "extract it with unzip", 0, "PK\3\4"),
            new BinaryFileType("a tar archive", "extract it with tar -xf", 257, "ustar\0"),
            new BinaryFileType("a tar archive", "extract it with tar -xf", 257, "ustar  \0"),
            new BinaryFileType(
                    "a Parquet file", "read it with Parquet.of(...), or print it with jangada cat", 0, "PAR1\u0015"),
            new BinaryFileType("an Avro file", "read it with Avro.of(...), or print it with jangada cat", 0, "Obj\1"),
            new BinaryFileType("a Hadoop SequenceFile", "convert it with hadoop fs -text", 0, "SEQ\6"),
            new BinaryFileType("a part of a named data set", "read it as data:NAME", 0, "JGDTAB\0"),
            new BinaryFileType("a PDF document", "extract its text with pdftotext", 0, "%PDF-1."),
            new BinaryFileType(UNSUPPORTED, RECOMPRESS, 0, "\u001f\u009d"), // compress (.Z)
            new BinaryFileType(UNSUPPORTED, RECOMPRESS, 0, "x\u009c")); // zlib, as in Hadoop's .deflate files

    /** Returns the type of the file that starts with {@code bytes[from..to)}, if it is in the list. */
    static Optional<BinaryFileType> detect(byte[] bytes, int from, int to) {
        return ALL.stream()
                .filter(type -> Signature.matches(bytes, from + type.offset, to, type.signature))
                .findFirst();
    }
}
