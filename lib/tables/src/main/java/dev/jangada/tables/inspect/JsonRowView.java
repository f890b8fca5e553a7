package dev.jangada.tables.inspect;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.RowView;
import dev.jangada.tables.describe.TableOption;
import dev.jangada.tables.describe.TableOptions;

/** Offers {@link JsonView} to the previews of the console. */
public final class JsonRowView implements RowView {
    @Override
    public ReadFormat<Utf8> format() {
        // A preview reads few rows, so a small sample covers them.
        TableOptions options = TableOptions.DEFAULT.with(TableOption.SAMPLE, "512KiB");
        return new FileView(new JsonView(options, false));
    }
}
