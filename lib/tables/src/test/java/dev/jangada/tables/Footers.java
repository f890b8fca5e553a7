package dev.jangada.tables;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.Util;

/** Gives Parquet files the footers of other writers. */
final class Footers {

    private Footers() {}

    /** Returns a copy of a file with a changed footer. */
    static byte[] edit(byte[] file, Consumer<FileMetaData> change) throws IOException {
        int length = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - 8);
        int start = file.length - 8 - length;
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(file, start, length));
        change.accept(footer);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(file, 0, start);
        Util.writeFileMetaData(footer, out);
        out.write(ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(out.size() - start)
                .array());
        out.write(file, file.length - 4, 4);
        return out.toByteArray();
    }

    /** Returns a copy of a file with more metadata, which is given as {@code KEY=VALUE} separated by spaces. */
    static byte[] with(byte[] file, String entries) throws IOException {
        return edit(file, footer -> {
            for (String entry : entries.split(" ", -1)) {
                String[] parts = entry.split("=", -1);
                footer.addToKey_value_metadata(new KeyValue(parts[0]).setValue(parts[1]));
            }
        });
    }
}
