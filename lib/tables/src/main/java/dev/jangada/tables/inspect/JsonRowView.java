package dev.jangada.tables.inspect;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.RowView;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import java.util.Map;

/** Offers {@link JsonView} to the previews of the console. */
public final class JsonRowView implements RowView {
    @Override
    public ReadFormat<Utf8> format() {
        return new FileView(new JsonView(TableOptions.DEFAULT, false));
    }

    @Override
    public Map<String, String> types(String survey) {
        return TableDescription.decode(survey).types();
    }
}
