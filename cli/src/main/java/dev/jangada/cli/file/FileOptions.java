package dev.jangada.cli.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.DataSetNames;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.avro.AvroFormat;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvDialect.Quoting;
import dev.jangada.tables.csv.CsvSniffer.Choice;
import dev.jangada.tables.detect.DetectedFormat;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.parquet.ParquetFormat;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options with which {@code cat} and {@code schema} read files. */
final class FileOptions {

    /** The formats that a user can name. */
    enum Named {
        CSV,
        JSON,
        PARQUET,
        AVRO
    }

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "csv, json, parquet or avro (default: by the content and the extension of each file)")
    private @Nullable Named format;

    @Option(names = "--separator", paramLabel = "CHAR", description = "the separator of CSV fields, or tab")
    private @Nullable String separator;

    @Option(
            names = "--columns",
            paramLabel = "NAME",
            split = ",",
            description = "the columns of a CSV file without a header")
    private List<String> columns = new ArrayList<>();

    @Option(
            names = "--backslash-escapes",
            description = "read \\\" in a quoted CSV field as a quote, as Spark writes it")
    private boolean backslashEscapes;

    @Option(
            names = "--charset",
            converter = CharsetName.class,
            paramLabel = "NAME",
            description = "the encoding of CSV files (default: a guess)")
    private @Nullable Charset charset;

    @Option(names = "--no-quotes", description = "read quotes in CSV files as ordinary characters")
    private boolean noQuotes;

    @Option(names = "--skip-lines", paramLabel = "N", description = "the number of lines before the CSV header")
    private @Nullable Integer skippedLines;

    @Option(
            names = "--comments",
            paramLabel = "CHAR",
            description = "skip the CSV lines that start with this character")
    private char comment;

    @Option(
            names = "--nulls",
            paramLabel = "TEXT",
            split = ",",
            description = "texts that stand for a missing value in CSV files")
    private List<String> nulls = new ArrayList<>();

    @Option(
            names = "--repeated-headers",
            paramLabel = "ACTION",
            description = "fail, skip or keep a CSV row that repeats the header")
    private CsvDialect.Repeats repeats = CsvDialect.Repeats.FAIL;

    @Option(
            names = "--allow-ragged-rows",
            description = "let a CSV row lack its last fields, or have further empty ones")
    private boolean isRagged;

    @Option(names = "--header", description = "the first row of a CSV file is a header, even if it looks like data")
    private boolean hasHeader;

    /** Returns the options that the user has decided. */
    Set<Choice> given() {
        if (hasHeader && !columns.isEmpty()) {
            throw CommandException.usage("--columns is for a file without a header: remove it or --header");
        }
        return Stream.of(Choice.values())
                .filter(choice -> switch (choice) {
                    case SEPARATOR -> separator != null;
                    case QUOTING -> noQuotes || backslashEscapes;
                    case PREAMBLE -> skippedLines != null || comment != 0;
                    case HEADER -> hasHeader || !columns.isEmpty();
                    case CHARSET -> charset != null;
                })
                .collect(Collectors.toSet());
    }

    /** Returns the format that reads rows as JSON. */
    JsonView view() {
        String character =
                separator == null ? "," : separator.equals("tab") || separator.equals("\\t") ? "\t" : separator;
        if (character.length() != 1) {
            throw CommandException.usage("--separator takes one character, or the word tab");
        }
        CsvDialect strict;
        try {
            strict = CsvDialect.DEFAULT
                    .withSeparator(character.charAt(0))
                    .withColumns(columns)
                    .withSkippedLines(skippedLines == null ? 0 : skippedLines)
                    .withComments(comment)
                    .withNulls(nulls)
                    .with(repeats)
                    .with(noQuotes ? Quoting.NONE : backslashEscapes ? Quoting.BACKSLASH : Quoting.DOUBLED)
                    .withCharset(charset == null ? UTF_8 : charset);
        } catch (JobDefinitionException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
        CsvDialect dialect = isRagged ? strict.withRaggedRows() : strict;
        Optional<FileFormat> given = Optional.ofNullable(format).map(named -> switch (named) {
            case CSV -> dialect;
            case JSON -> JsonFormat.INSTANCE;
            case PARQUET -> ParquetFormat.INSTANCE;
            case AVRO -> AvroFormat.INSTANCE;
        });
        return new JsonView(new DetectedFormat(dialect), given);
    }

    /** Lists the files of an input in the order in which a job reads them. */
    static List<InputFile> list(String input) throws StorageException {
        if (input.isBlank() || input.startsWith(DataSetNames.PREFIX)) {
            throw CommandException.usage("name a file or a directory; to print a data set, use jangada data get");
        }
        return Storages.byPath().list(AbsolutePaths.of(input), input);
    }

    /**
     * Passes the records of a file to {@code each}, until that returns false. Returns whether it always returned true.
     */
    static <T> boolean read(ReadFormat<T> format, InputFile file, Class<T> type, Predicate<T> each) throws IOException {
        Split whole = new Split(0, List.of(FileRange.of(file, 0, file.length())));
        try (FormatReader reader = new FormatReader(format, whole, Storages.byPath(), () -> {})) {
            while (reader.next()) {
                try {
                    if (!each.test(type.cast(reader.record()))) {
                        return false;
                    }
                } catch (BadRecordException e) {
                    throw new CommandException(
                            ExitCode.FAILED,
                            "bad record in file " + file.displayName() + ", " + reader.position() + ": "
                                    + e.getMessage(),
                            e);
                }
            }
            return true;
        } catch (TaskException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /** Converts the value of {@code --charset}. */
    static final class CharsetName implements ITypeConverter<Charset> {
        @Override
        public Charset convert(String name) {
            try {
                return Charset.forName(name);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(
                        "'" + name + "' is not a known encoding: write, for example, windows-1252");
            }
        }
    }
}
