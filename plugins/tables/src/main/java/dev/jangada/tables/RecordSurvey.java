package dev.jangada.tables;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.tables.csv.CsvLayouts;
import dev.jangada.tables.describe.LayoutSurvey;
import java.io.IOException;
import java.util.Optional;

/**
 * The survey for a record class: the dialects of the CSV files, and how the files spell the components.
 *
 * @param layouts gets each CSV file that {@code columns} opens
 */
record RecordSurvey(LayoutSurvey layouts, ReadFormat.Survey columns) implements ReadFormat.Survey {
    @Override
    public Optional<ListedFile> next() {
        return columns.next();
    }

    @Override
    public void read(InputRange file) throws IOException {
        columns.read(file);
    }

    @Override
    public String result() throws FormatException {
        return layouts.result().encode() + "&" + columns.result();
    }

    /** Returns the first part of a {@link #result}. */
    static CsvLayouts layoutsIn(String result) {
        return CsvLayouts.decode(result.substring(0, result.indexOf('&')));
    }

    /** Returns the second part of a {@link #result}. */
    static String columnsIn(String result) {
        return result.substring(result.indexOf('&') + 1);
    }
}
