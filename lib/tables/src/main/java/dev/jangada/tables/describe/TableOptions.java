package dev.jangada.tables.describe;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.RejectOutput;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvDialect.Quoting;
import dev.jangada.tables.csv.CsvDialect.Trait;
import dev.jangada.tables.csv.CsvSniffer.Choice;
import dev.jangada.tables.detect.DetectedFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TimePattern;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a user has said about a table. A survey decides the rest. Immutable.
 *
 * @param format the format of all files, which for CSV is only a marker; or empty to detect it for each file
 * @param csv the options of CSV files
 * @param given the options of CSV files that are not to be guessed
 * @param typing what decides the types
 * @param paths which columns come from the paths of the files
 * @param allowsMissingColumns whether files may have unrelated sets of columns
 * @param skipsBadRows whether bad rows are listed instead of failing the job
 * @param maxErrors the most bad rows that a job may list
 */
public record TableOptions(
        Optional<FileFormat> format,
        CsvDialect csv,
        Set<Choice> given,
        Typing typing,
        Paths paths,
        boolean allowsMissingColumns,
        boolean skipsBadRows,
        long maxErrors) {

    /** About the 20,480 rows that DuckDB samples, if they are wide. A survey takes about 0.2 s for it. */
    public static final long SAMPLE_BYTES = 4 << 20;

    public static final TableOptions DEFAULT = new TableOptions(
            Optional.empty(),
            CsvDialect.DEFAULT.with(Caller.COMMAND),
            Set.of(),
            new Typing(true, SAMPLE_BYTES, Map.of(), List.of(), Caller.COMMAND),
            new Paths(true, Optional.empty()),
            false,
            false,
            RejectOutput.DEFAULT_LIMIT);

    /**
     * What decides the types.
     *
     * @param detects whether the values of text decide the types that are not declared
     * @param sampleBytes how much text is examined; {@link Long#MAX_VALUE} also examines every file
     * @param declared the shapes of some columns
     * @param patterns the patterns of dates and times to try first
     * @param caller the language that reads the table
     */
    public record Typing(
            boolean detects,
            long sampleBytes,
            Map<String, Shape> declared,
            List<TimePattern> patterns,
            Caller caller) {}

    /**
     * Which columns come from the paths of the files.
     *
     * @param hasPartitions whether {@code key=value} directories are columns
     * @param fileColumn the name of the column with the path
     */
    public record Paths(boolean hasPartitions, Optional<String> fileColumn) {}

    /**
     * Parses options by their {@linkplain TableOption#id names}. A list or a map is JSON, or else has commas.
     *
     * @throws JobDefinitionException if a name or a value is invalid
     */
    public static TableOptions parse(Map<String, String> texts) {
        SortedMap<TableOption, String> options = new TreeMap<>();
        texts.forEach((name, text) -> options.put(TableOption.named(name), text));
        TableOptions result = DEFAULT;
        for (Map.Entry<TableOption, String> option : options.entrySet()) {
            result = result.with(option.getKey(), option.getValue());
        }
        return options.containsKey(TableOption.HEADER)
                ? result.with(TableOption.HEADER, options.get(TableOption.HEADER))
                : result;
    }

    /** Returns these options with one more, or throws {@link JobDefinitionException} if its value is invalid. */
    public TableOptions with(TableOption option, String text) {
        OptionValue value = new OptionValue(option, text);
        return switch (option) {
            case FORMAT -> withFormat(Optional.of(value.format()));
            case TYPES -> declaring(value.types());
            case DETECT_TYPES ->
                with(new Typing(value.flag(), typing.sampleBytes, typing.declared, typing.patterns, typing.caller));
            case SAMPLE ->
                with(new Typing(typing.detects, value.sampleBytes(), typing.declared, typing.patterns, typing.caller));
            case PATTERNS ->
                with(new Typing(typing.detects, typing.sampleBytes, typing.declared, value.patterns(), typing.caller));
            case PARTITIONS -> with(new Paths(value.flag(), paths.fileColumn));
            case FILE_COLUMN -> with(new Paths(paths.hasPartitions, Optional.of(text)));
            case ALLOW_MISSING_COLUMNS ->
                new TableOptions(format, csv, given, typing, paths, value.flag(), skipsBadRows, maxErrors);
            case ON_ERROR ->
                new TableOptions(
                        format,
                        csv,
                        given,
                        typing,
                        paths,
                        allowsMissingColumns,
                        value.oneOf("fail", "skip").equals("skip"),
                        maxErrors);
            case MAX_ERRORS ->
                new TableOptions(format, csv, given, typing, paths, allowsMissingColumns, skipsBadRows, value.limit());
            case SEPARATOR -> with(csv.withSeparator(value.character())).deciding(Choice.SEPARATOR, true);
            case HEADER -> withHeader(value.oneOf("true", "false", "auto"));
            case COLUMNS -> with(csv.withColumns(value.list())).deciding(Choice.HEADER, true);
            case NULLS -> with(csv.withNulls(value.list()));
            case ENCODING -> with(csv.withCharset(value.charset())).deciding(Choice.CHARSET, true);
            case SKIP_LINES -> with(csv.withSkippedLines(value.count())).deciding(Choice.PREAMBLE, true);
            case COMMENTS -> with(csv.withComments(value.character())).deciding(Choice.PREAMBLE, true);
            case BACKSLASH_ESCAPES -> withQuoting(Quoting.BACKSLASH, value.flag());
            case NO_QUOTES -> withQuoting(Quoting.NONE, value.flag());
            case ALLOW_RAGGED_ROWS -> value.flag() ? with(csv.withRaggedRows()) : this;
            case REPEATED_HEADERS ->
                with(csv.with(CsvDialect.Repeats.valueOf(
                                value.oneOf("fail", "skip", "keep").toUpperCase(Locale.ROOT))))
                        .deciding(Choice.REPEATS, true);
            case EMPTY_ROWS ->
                with(csv.with(
                        Trait.KEEPS_EMPTY_ROWS, value.oneOf("skip", "keep").equals("keep")));
            case TOTAL_ROW -> withTotalRow(value.oneOf("fail", "skip", "keep"));
            case TRIM_SPACES -> with(csv.with(Trait.PADDED, value.flag())).deciding(Choice.PADDING, true);
            case DECIMAL_COMMA ->
                with(csv.with(csv.notation().withDecimalSeparator(value.flag() ? ',' : '.', List.of())));
            case MAX_RECORD_BYTES -> with(csv.withMaxRecordBytes(value.recordBytes()));
        };
    }

    /** Two options choose the quoting, so turning one off does not undo the other. */
    private TableOptions withQuoting(Quoting quoting, boolean isOn) {
        Quoting without = csv.quoting() == quoting ? Quoting.DOUBLED : csv.quoting();
        return with(csv.with(isOn ? quoting : without)).deciding(Choice.QUOTING, true);
    }

    private TableOptions withTotalRow(String action) {
        return with(
                csv.with(Trait.SKIPS_TOTALS, action.equals("skip")).with(Trait.KEEPS_TOTALS, action.equals("keep")));
    }

    private TableOptions withHeader(String header) {
        TableOptions open = deciding(Choice.HEADER, false).deciding(Choice.NO_HEADER, false);
        if (header.equals("auto")) {
            return open;
        } else if (csv.columns().isEmpty()) {
            return open.deciding(header.equals("true") ? Choice.HEADER : Choice.NO_HEADER, true);
        }
        int skipped = csv.layout().skippedLines() + (header.equals("true") ? 1 : 0);
        return open.with(csv.withSkippedLines(skipped)).deciding(Choice.HEADER, true);
    }

    /** Returns these options, in which a choice is or is not left to a guess. */
    public TableOptions deciding(Choice choice, boolean isDecided) {
        Set<Choice> choices = new TreeSet<>(given);
        if (isDecided) {
            choices.add(choice);
        } else {
            choices.remove(choice);
        }
        return new TableOptions(format, csv, choices, typing, paths, allowsMissingColumns, skipsBadRows, maxErrors);
    }

    public TableOptions withFormat(Optional<FileFormat> other) {
        return new TableOptions(other, csv, given, typing, paths, allowsMissingColumns, skipsBadRows, maxErrors);
    }

    public TableOptions with(CsvDialect other) {
        return new TableOptions(format, other, given, typing, paths, allowsMissingColumns, skipsBadRows, maxErrors);
    }

    private TableOptions with(Typing other) {
        return new TableOptions(format, csv, given, other, paths, allowsMissingColumns, skipsBadRows, maxErrors);
    }

    private TableOptions with(Paths other) {
        return new TableOptions(format, csv, given, typing, other, allowsMissingColumns, skipsBadRows, maxErrors);
    }

    /** Returns these options for a language. */
    public TableOptions from(Caller caller) {
        return with(csv.with(caller))
                .with(new Typing(typing.detects, typing.sampleBytes, typing.declared, typing.patterns, caller));
    }

    /** Returns these options with the shapes of more columns. */
    public TableOptions declaring(Map<String, Shape> shapes) {
        Map<String, Shape> all = new LinkedHashMap<>(typing.declared);
        all.putAll(shapes);
        return with(new Typing(
                typing.detects, typing.sampleBytes, Collections.unmodifiableMap(all), typing.patterns, typing.caller));
    }

    /** Returns what reads the files, before a survey has completed the options of CSV. */
    public FileFormat reader() {
        return format.map(named -> named instanceof CsvDialect ? csv : named).orElseGet(() -> new DetectedFormat(csv));
    }

    /** Returns the format of a file, or throws {@link FormatException} if it has none. */
    public FileFormat formatOf(InputRange file) throws IOException {
        return reader() instanceof DetectedFormat detected ? detected.require(file) : reader();
    }
}
