package dev.jangada.sql.table;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.tables.describe.TableOptions;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tells the engine which files of a table to read, and where they can be split.
 *
 * @param options the options of the table
 * @param excluded the indexes of the files to leave out
 */
public record TableSplitting(TableOptions options, BitSet excluded) implements ReadFormat<Utf8> {
    @Override
    public String id() {
        return "table";
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return Splitting.BYTES;
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return options.reader().canSplit(file);
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return options.reader().readsSequentially(fileName);
    }

    @Override
    public List<ListedFile> select(List<ListedFile> files) {
        return IntStream.range(0, files.size())
                .filter(i -> !excluded.get(i))
                .mapToObj(files::get)
                .toList();
    }

    @Override
    public Reader<Utf8> open(InputRange range) {
        throw new IllegalStateException("a stage reads its ranges itself");
    }
}
