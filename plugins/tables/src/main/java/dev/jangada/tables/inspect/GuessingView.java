package dev.jangada.tables.inspect;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvSniffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Reads rows as JSON for {@code jangada cat}, and guesses the options of each CSV file as {@code jangada schema} does.
 *
 * @param view has the format and the options that the user has named
 * @param given the options of CSV that are not to be guessed
 * @param notes gets the name of a file and each guess, if the guesses change how the file is read
 */
public record GuessingView(JsonView view, Set<CsvSniffer.Choice> given, BiConsumer<String, String> notes)
        implements ReadFormat<Utf8> {

    @Override
    public String id() {
        return view.id();
    }

    @Override
    public Type<Utf8> type() {
        return view.type();
    }

    @Override
    public Splitting splitting() {
        return view.splitting();
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return view.readsSequentially(fileName);
    }

    @Override
    public Reader<Utf8> open(InputRange file) throws IOException {
        if (!(view.formatOf(file).orElse(null) instanceof CsvDialect options)) {
            return view.open(file);
        }
        List<String> guesses = new ArrayList<>();
        CsvDialect dialect = CsvSniffer.sniffUnlessPart(file, options, given, guesses);
        if (!dialect.equals(options)) {
            guesses.forEach(guess -> notes.accept(file.fileName(), guess));
        }
        return new JsonView(view.formats(), Optional.of(dialect)).open(file);
    }
}
