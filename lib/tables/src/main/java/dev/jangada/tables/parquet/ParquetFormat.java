package dev.jangada.tables.parquet;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableMapping;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.parquet.format.KeyValue;

/** The format Parquet. */
public final class ParquetFormat implements FileFormat {

    public static final ParquetFormat INSTANCE = new ParquetFormat();

    /** The first and the last four bytes of a file. */
    static final String MAGIC = "PAR1";

    /** The same if the footer is encrypted. */
    static final String ENCRYPTED_MAGIC = "PARE";

    private ParquetFormat() {}

    /**
     * Returns whether the first bytes of a file, as ISO 8859-1 text, are those of Parquet and not of a line of text.
     */
    public static boolean startsFile(String head) {
        return head.startsWith(MAGIC + "\u0015") || (head.startsWith(ENCRYPTED_MAGIC) && head.contains("\0"));
    }

    @Override
    public String id() {
        return "parquet";
    }

    @Override
    public boolean canSplit(InputRange file) {
        return true;
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return false;
    }

    @Override
    public boolean allowsEmpty(String fileName) {
        return false;
    }

    /** Arrow's schema has time zones and the units of durations. The others name an index and the columns of shapes. */
    @Override
    public Map<String, String> metadata(InputRange file) throws IOException {
        return Stream.ofNullable(Footer.read(file).metadata().getKey_value_metadata())
                .flatMap(List::stream)
                .filter(each -> each.isSetValue()
                        && List.of("ARROW:schema", "pandas", "geo").contains(each.getKey()))
                .collect(Collectors.toMap(KeyValue::getKey, KeyValue::getValue, (first, second) -> first));
    }

    @Override
    public RowReader open(Scan scan) throws IOException {
        return new ParquetRowReader(scan, Footer.read(scan.range()));
    }

    @Override
    public Shape.Struct describe(InputRange file) throws IOException {
        Optional<TableMapping> mapping = TableMapping.of(file);
        return mapping.isPresent()
                ? mapping.get().shape()
                : (Shape.Struct) Footer.read(file).root().shape();
    }

    /** Does the same as {@link #describe}, but a field is not optional if the footer counts no null in it. */
    public Shape describeValues(InputRange file) throws IOException {
        if (TableMapping.of(file).isPresent()) {
            return describe(file);
        }
        Footer footer = Footer.read(file);
        return footer.root()
                .shape(column -> column.isAlwaysNull()
                        || footer.metadata().getRow_groups().stream()
                                .map(group -> group.getColumns()
                                        .get(column.index())
                                        .getMeta_data()
                                        .getStatistics())
                                .anyMatch(counts ->
                                        counts == null || !counts.isSetNull_count() || counts.getNull_count() != 0));
    }

    /** Returns the exception for a file that breaks the rules of the format. */
    static FormatException corrupt(InputRange file, String problem) {
        return new FormatException("file " + file.fileName() + " is not valid Parquet: " + problem
                + "; restore the file, or write it again");
    }

    /** Describes an exception of a decoder, which corrupt data has caused. */
    static String describe(Throwable thrown) {
        String message = thrown.getMessage() == null ? "its data ends too early" : thrown.getMessage();
        return PrintableText.ofLine(message.replaceFirst(
                "(?s)^(can not read class \\S+ )?(.*?)( Struct: .*)?$", "$2")); // Thrift appends all that it has read.
    }
}
