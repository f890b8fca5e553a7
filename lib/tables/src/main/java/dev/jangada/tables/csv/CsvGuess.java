package dev.jangada.tables.csv;

import dev.jangada.common.InputNote;
import dev.jangada.common.InputNote.Kind;
import dev.jangada.tables.csv.CsvDialect.Quoting;
import dev.jangada.tables.csv.CsvDialect.Trait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@link CsvSniffer} has found out about a file.
 *
 * @param unnamedColumns the number of columns if neither a header nor an option names them, or else 0
 * @param headerHash recognizes the same header in another file, or is 0 if there is none
 */
public record CsvGuess(
        char separator, Quoting quoting, int skippedLines, Set<Trait> traits, int unnamedColumns, int headerHash) {

    static CsvGuess of(CsvDialect dialect, int unnamedColumns, int headerHash) {
        return new CsvGuess(
                dialect.separator(),
                dialect.quoting(),
                dialect.layout().skippedLines(),
                dialect.layout().traits(),
                unnamedColumns,
                headerHash);
    }

    /** Returns the dialect that reads the file. */
    public CsvDialect applyTo(CsvDialect options) {
        CsvDialect dialect = options.withSeparator(separator).with(quoting).withSkippedLines(skippedLines);
        for (Trait trait : traits) {
            dialect = dialect.with(trait, true);
        }
        return unnamedColumns == 0
                ? dialect
                : dialect.withColumns(Header.unique(Collections.nCopies(unnamedColumns, "")));
    }

    /** Returns what a user should know about this guess, because the options do not say it. */
    public List<InputNote> notes(CsvDialect options) {
        List<InputNote> notes = new ArrayList<>();
        if (separator != options.separator() && !traits.contains(Trait.ONE_COLUMN)) {
            notes.add(new InputNote(Kind.SEPARATOR, separator == '\t' ? "tab" : String.valueOf(separator), ""));
        }
        Stream.of(
                        when(quoting != options.quoting() && quoting == Quoting.BACKSLASH, Kind.BACKSLASH_ESCAPES),
                        when(quoting != options.quoting() && quoting == Quoting.NONE, Kind.NO_QUOTES),
                        when(traits.contains(Trait.TITLES), Kind.TITLES),
                        when(traits.contains(Trait.TEXT_HEADER), Kind.TEXT_HEADER),
                        when(traits.contains(Trait.UNITS), Kind.UNITS),
                        when(traits.contains(Trait.NO_HEADER), Kind.NO_HEADER),
                        when(traits.contains(Trait.ROW_NAMES), Kind.ROW_NAMES),
                        when(traits.contains(Trait.PADDED) && !options.has(Trait.PADDED), Kind.PADDING))
                .flatMap(List::stream)
                .forEach(kind -> notes.add(new InputNote(kind, "", "")));
        return notes;
    }

    private static List<Kind> when(boolean applies, Kind kind) {
        return applies ? List.of(kind) : List.of();
    }

    String encode() {
        String names = traits.stream().sorted().map(Trait::name).collect(Collectors.joining("+"));
        return (int) separator + " " + quoting + " " + skippedLines + " " + names + " " + unnamedColumns + " "
                + headerHash;
    }

    static CsvGuess decode(String text) {
        String[] parts = text.split(" ", -1);
        return new CsvGuess(
                (char) Integer.parseInt(parts[0]),
                Quoting.valueOf(parts[1]),
                Integer.parseInt(parts[2]),
                Stream.of(parts[3].split("\\+"))
                        .filter(name -> !name.isEmpty())
                        .map(Trait::valueOf)
                        .collect(Collectors.toUnmodifiableSet()),
                Integer.parseInt(parts[4]),
                Integer.parseInt(parts[5]));
    }
}
