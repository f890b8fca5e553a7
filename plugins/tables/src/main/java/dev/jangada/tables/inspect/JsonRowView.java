package dev.jangada.tables.inspect;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.RowView;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.detect.DetectedFormat;
import java.util.Optional;

/** Offers {@link JsonView} to the previews of the console. */
public final class JsonRowView implements RowView {
    @Override
    public ReadFormat<Utf8> format() {
        return new JsonView(new DetectedFormat(CsvDialect.DEFAULT), Optional.empty());
    }
}
