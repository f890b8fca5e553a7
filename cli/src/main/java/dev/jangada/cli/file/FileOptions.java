package dev.jangada.cli.file;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.type.JsonValue;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.common.DataSetNames;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.describe.TableOption;
import dev.jangada.tables.describe.TableOptions;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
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
            names = "--encoding",
            converter = CharsetName.class,
            paramLabel = "NAME",
            description = "the encoding of CSV files (default: UTF-8)")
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
    private CsvDialect.@Nullable Repeats repeats;

    @Option(
            names = "--allow-ragged-rows",
            description = "let a CSV row lack its last fields, or have further empty ones")
    private boolean isRagged;

    @Option(
            names = "--header",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            preprocessor = OnlyWithEquals.class,
            description = "whether the first row of a CSV file is a header (default: unless it looks like data)")
    private @Nullable Boolean hasHeader;

    @Option(
            names = "--types",
            paramLabel = "COLUMN:TYPE,...",
            description = "the types of some columns, such as zip:string")
    private @Nullable String types;

    @Option(
            names = "--sample",
            paramLabel = "SIZE",
            description = "how much text decides the types, or all (default: 4MiB)")
    private @Nullable String sample;

    @Option(
            names = "--read",
            paramLabel = "OPTION=VALUE",
            description = "any option of a table, such as detect_types=false; may be repeated")
    private Map<String, String> others = new TreeMap<>();

    /** Keeps {@code --header FILE} from taking the file for its value. */
    static final class OnlyWithEquals implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli passes a Stack.
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            boolean isAttached = "=".equals(info.get("separator"));
            if (!isAttached && (words.isEmpty() || !List.of("true", "false").contains(words.peek()))) {
                words.push("true");
            }
            return false;
        }
    }

    /** Returns the options of the table. */
    TableOptions table() {
        Map<String, String> texts = new TreeMap<>(others);
        BiConsumer<TableOption, Optional<?>> put =
                (option, value) -> value.ifPresent(each -> texts.put(option.id(), each.toString()));
        put.accept(TableOption.FORMAT, Optional.ofNullable(format));
        put.accept(TableOption.SEPARATOR, Optional.ofNullable(separator));
        put.accept(TableOption.COLUMNS, asList(columns));
        put.accept(TableOption.BACKSLASH_ESCAPES, Optional.of(backslashEscapes).filter(isOn -> isOn));
        put.accept(TableOption.ENCODING, Optional.ofNullable(charset));
        put.accept(TableOption.NO_QUOTES, Optional.of(noQuotes).filter(isOn -> isOn));
        put.accept(TableOption.SKIP_LINES, Optional.ofNullable(skippedLines));
        put.accept(TableOption.COMMENTS, Optional.of(comment).filter(start -> start != 0));
        put.accept(TableOption.NULLS, asList(nulls));
        put.accept(TableOption.REPEATED_HEADERS, Optional.ofNullable(repeats));
        put.accept(TableOption.ALLOW_RAGGED_ROWS, Optional.of(isRagged).filter(isOn -> isOn));
        put.accept(TableOption.HEADER, Optional.ofNullable(hasHeader));
        put.accept(TableOption.TYPES, Optional.ofNullable(types));
        put.accept(TableOption.SAMPLE, Optional.ofNullable(sample));
        try {
            return TableOptions.parse(texts);
        } catch (JobDefinitionException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private static Optional<String> asList(List<String> texts) {
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(texts.stream()
                        .map(text -> JsonValue.ofString(text).toString())
                        .toList()
                        .toString());
    }

    /** Lists the files of an input in the order in which a job reads them. */
    static List<InputFile> list(String input) throws StorageException {
        if (input.isBlank() || input.startsWith(DataSetNames.PREFIX)) {
            throw CommandException.usage("name a file or a directory; to print a data set, use jangada data get");
        }
        return Storages.byPath().list(AbsolutePaths.of(input), input);
    }

    /** Converts the value of {@code --encoding}. */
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
