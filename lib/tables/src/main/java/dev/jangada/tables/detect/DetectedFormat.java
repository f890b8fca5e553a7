package dev.jangada.tables.detect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.tables.avro.AvroFormat;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetFormat;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads each file in the format that its first bytes or its extension show.
 *
 * @param csv the options for CSV files
 */
public record DetectedFormat(CsvDialect csv) implements FileFormat {

    private static final Pattern COMPRESSION = Pattern.compile("\\.(gz|gzip|zst|zstd|bz2|xz|lz4)$");
    private static final int HEAD_BYTES = 256;

    /** Returns the extension of a file in lower case, without that of its compression. */
    private static String extension(String fileName) {
        String name = COMPRESSION
                .matcher(fileName.toLowerCase(Locale.ROOT))
                .replaceFirst("")
                .replaceFirst("\\.tsv\\.csv$", ".tsv");
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('/')) + 1);
    }

    /** Returns the format of a file, or empty if neither its first bytes nor its extension show one. */
    public Optional<FileFormat> detect(InputRange file) throws IOException {
        String extension = extension(file.fileName());
        if (extension.equals("parquet") || extension.equals("avro")) {
            return Optional.of(extension.equals("avro") ? AvroFormat.INSTANCE : ParquetFormat.INSTANCE);
        }
        String head = new String(file.openStream(0).readNBytes(HEAD_BYTES), ISO_8859_1);
        if (ParquetFormat.startsFile(head) || head.startsWith(AvroFormat.MAGIC)) {
            return Optional.of(head.startsWith(AvroFormat.MAGIC) ? AvroFormat.INSTANCE : ParquetFormat.INSTANCE);
        }
        return switch (extension) {
            case "csv", "psv" -> Optional.of(csv);
            case "tsv", "tab" -> Optional.of(csv.separator() == ',' ? csv.withSeparator('\t') : csv);
            case "json", "jsonl", "ndjson" -> Optional.of(JsonFormat.INSTANCE);
            default -> Optional.empty();
        };
    }

    /** Returns the format of a file, or throws {@link FormatException} if it has none. */
    public FileFormat require(InputRange file) throws IOException {
        return detect(file)
                .orElseThrow(() -> new FormatException("file " + file.fileName() + " is neither Parquet nor Avro,"
                        + " and its name does not end with .csv, .tsv, .json, .jsonl or .ndjson: remove it from the"
                        + " input, or name the format of"
                        + " it with the option format (--format on the command line)"));
    }

    @Override
    public String id() {
        return "any-table";
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return require(file).canSplit(file);
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return !extension(fileName).equals("parquet");
    }

    @Override
    public boolean allowsEmpty(String fileName) {
        return !extension(fileName).equals("parquet") && !extension(fileName).equals("avro");
    }

    @Override
    public Map<String, String> metadata(InputRange file) throws IOException {
        return require(file).metadata(file);
    }

    @Override
    public RowReader open(Scan scan) throws IOException {
        return require(scan.range()).open(scan);
    }

    @Override
    public Shape.Struct describe(InputRange file) throws IOException {
        return require(file).describe(file);
    }
}
