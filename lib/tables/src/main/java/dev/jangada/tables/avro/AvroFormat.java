package dev.jangada.tables.avro;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import java.io.IOException;

/** The format Avro. */
public final class AvroFormat implements FileFormat {

    public static final AvroFormat INSTANCE = new AvroFormat();

    /** The first bytes of a file. */
    public static final String MAGIC = "Obj\1";

    private AvroFormat() {}

    @Override
    public String id() {
        return "avro";
    }

    @Override
    public boolean canSplit(InputRange file) {
        return true;
    }

    @Override
    public boolean allowsEmpty(String fileName) {
        return false;
    }

    @Override
    public RowReader open(Scan scan) throws IOException {
        return new AvroRowReader(scan, new Container(scan.range()));
    }

    @Override
    public Shape.Struct describe(InputRange file) throws IOException {
        Container container = new Container(file);
        try {
            return (Shape.Struct) new AvroTypes(container.calendar()).shape(container.schema(), 0);
        } catch (IllegalArgumentException e) {
            throw new FormatException("file " + file.fileName() + " " + e.getMessage(), e);
        }
    }
}
