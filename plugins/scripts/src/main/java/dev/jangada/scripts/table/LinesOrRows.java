package dev.jangada.scripts.table;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.formats.TextFormat;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.inspect.JsonView;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Optional;

/** Reads Parquet and Avro files as JSON objects, as {@code jangada cat} does, and all other files as lines. */
public enum LinesOrRows implements ReadFormat<Utf8> {
    INSTANCE;

    private static final JsonView ROWS = new JsonView(TableOptions.DEFAULT, false);

    private static boolean isText(String fileName) {
        return !fileName.endsWith(".parquet") && !fileName.endsWith(".avro");
    }

    @Override
    public String id() {
        return "text-or-rows";
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return isText(file.fileName()) ? TextFormat.LINES.canSplit(file) : ROWS.canSplit(file);
    }

    @Override
    public Splitting splitting() {
        return Splitting.LINES;
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return ROWS.readsSequentially(fileName);
    }

    @Override
    public List<ListedFile> select(List<ListedFile> files) throws FormatException {
        return ROWS.select(files);
    }

    @Override
    public Optional<Survey> survey(List<ListedFile> files) {
        List<ListedFile> tables =
                files.stream().filter(file -> !isText(file.name())).toList();
        return tables.isEmpty() ? Optional.empty() : ROWS.survey(tables);
    }

    @Override
    public Reader<Utf8> open(InputRange range) throws IOException {
        return isText(range.fileName()) ? TextFormat.LINES.open(range) : ROWS.open(range);
    }
}
