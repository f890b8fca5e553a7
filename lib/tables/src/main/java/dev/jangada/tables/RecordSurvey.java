package dev.jangada.tables;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.tables.csv.CsvLayouts;
import dev.jangada.tables.describe.LayoutSurvey;
import dev.jangada.tables.describe.RecordReadings;
import dev.jangada.tables.model.FileFormat;
import java.io.IOException;
import java.util.Optional;

/**
 * The survey for a record class: the dialects of the CSV files, the readings of their columns, and how the files spell
 * the components.
 *
 * @param examiner gets each file that {@code columns} opens, and any further one that {@code readings} needs
 */
record RecordSurvey(LayoutSurvey layouts, RecordReadings readings, ReadFormat.Survey columns, Examiner examiner)
        implements ReadFormat.Survey {

    /** Adds a file to the layouts and the readings, and returns its format. */
    interface Examiner {
        FileFormat examine(InputRange file) throws IOException;
    }

    @Override
    public Optional<ListedFile> next() {
        return columns.next().or(readings::next);
    }

    @Override
    public void read(InputRange file) throws IOException {
        readings.markAsOpened(file.fileName());
        if (columns.next().isPresent()) {
            columns.read(file);
            return;
        }
        try {
            examiner.examine(file);
        } catch (FormatException e) {
            file.ignore(e); // The task that reads this file reports it.
        }
    }

    @Override
    public String result() throws FormatException {
        return layouts.result().encode() + "&" + readings.encode() + "&" + columns.result();
    }

    /** Returns the first part of a {@link #result}. */
    static CsvLayouts layoutsIn(String result) {
        return CsvLayouts.decode(result.substring(0, result.indexOf('&')));
    }

    /** Returns the second part of a {@link #result}. */
    static String readingsIn(String result) {
        return result.split("&", 3)[1];
    }

    /** Returns the third part of a {@link #result}. */
    static String columnsIn(String result) {
        return result.split("&", 3)[2];
    }
}
