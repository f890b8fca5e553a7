package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.formats.TextWriteFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Describes where a job writes its result, and in which format.
 *
 * @param destination where the result is written
 * @param format the format of the part files; unused if the destination is a data set or none
 * @param codec the compression of each part file as a whole
 */
public record OutputSpec(Destination destination, WriteFormat<Object> format, Optional<Codec> codec) {

    /** Lines of text in the output directory. */
    public static final OutputSpec TEXT = new OutputSpec(Destination.DIRECTORY, TextWriteFormat.LINES);

    /** Lines of text in named outputs. */
    public static final OutputSpec NAMED_TEXT = new OutputSpec(Destination.NAMED_OUTPUTS, TextWriteFormat.LINES);

    /** A named data set. */
    public static final OutputSpec DATA_SET = new OutputSpec(Destination.DATA_SET, TextWriteFormat.LINES);

    /** No output. */
    public static final OutputSpec NONE = new OutputSpec(Destination.NONE, TextWriteFormat.LINES);

    private static final Pattern EXTENSION = Pattern.compile("(\\.[A-Za-z0-9]+)*");
    private static final int MAX_EXTENSION_LENGTH = 32;

    /** The storage layer treats a part with this suffix as a list of files. */
    private static final String RESERVED_EXTENSION = ".files";

    /**
     * Returns the specification of part files in the output directory.
     *
     * @throws JobDefinitionException if the format's extension is invalid
     */
    public static OutputSpec directory(WriteFormat<Object> format) {
        String extension = format.extension();
        if (extension.length() > MAX_EXTENSION_LENGTH
                || !EXTENSION.matcher(extension).matches()
                || extension.endsWith(RESERVED_EXTENSION)) {
            throw new JobDefinitionException("the format '" + format.id() + "' has the invalid extension "
                    + PrintableText.quoted(extension) + ": use one like '.csv' or '.csv.gz', of at most "
                    + MAX_EXTENSION_LENGTH + " characters and not ending in '" + RESERVED_EXTENSION + "'");
        }
        return new OutputSpec(Destination.DIRECTORY, format);
    }

    private OutputSpec(Destination destination, WriteFormat<Object> format) {
        this(destination, format, Optional.empty());
    }

    /** Returns the same format in named outputs. */
    public OutputSpec named() {
        return new OutputSpec(Destination.NAMED_OUTPUTS, format, codec);
    }

    /** Returns the same destination and compression with another format. */
    public OutputSpec with(WriteFormat<Object> other) {
        return new OutputSpec(destination, other, codec);
    }

    /** Returns the same output with compression, either inside the format or around each file. */
    OutputSpec compressed(Codec wanted) {
        if (destination == Destination.DATA_SET || destination == Destination.NONE) {
            throw new JobDefinitionException("the job writes no files that could be compressed: remove --compress");
        }
        return format.withCodec(wanted)
                .map(this::with)
                .orElseGet(() -> new OutputSpec(destination, format, Optional.of(wanted)));
    }

    /** Returns the suffix of the part files. */
    public String extension() {
        return format.extension()
                + codec.map(each -> each == Codec.GZIP ? ".gz" : ".zst").orElse("");
    }

    /** Returns whether the parts of several tasks form a valid part without an extension when they are concatenated. */
    public boolean canConcatenate() {
        return (!isUserDefined() || format instanceof ResultFormat) && codec.isEmpty();
    }

    /**
     * Returns whether the format is user-defined. Such a format takes objects instead of encoded bytes, and its files
     * may have headers or footers, so they must not be concatenated.
     */
    public boolean isUserDefined() {
        return !(format instanceof TextWriteFormat);
    }

    /** Returns a stable id of the destination and the format, for the graph fingerprint. */
    public String id() {
        return destination.id() + " " + format.id()
                + codec.map(each -> " " + each.name()).orElse("");
    }
}
