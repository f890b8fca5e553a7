package dev.jangada.tables.inspect;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.tables.detect.DetectedFormat;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Optional;

/**
 * Reads the files of a table as JSON, and a file that is no table as lines.
 *
 * @param view reads the tables
 */
public record FileView(JsonView view) implements ReadFormat<Utf8> {
    @Override
    public String id() {
        return "json-view";
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return Splitting.NONE;
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return view.readsSequentially(fileName);
    }

    @Override
    public List<ListedFile> select(List<ListedFile> files) throws FormatException {
        return view.select(files);
    }

    @Override
    public Optional<Survey> survey(List<ListedFile> files) {
        return view.survey(files);
    }

    @Override
    public Reader<Utf8> open(InputRange file) throws IOException {
        if (view.options().reader() instanceof DetectedFormat formats
                && formats.detect(file).isEmpty()) {
            return JsonView.openText(file);
        }
        return view.open(file);
    }
}
