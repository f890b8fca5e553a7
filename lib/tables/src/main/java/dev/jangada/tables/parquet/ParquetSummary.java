package dev.jangada.tables.parquet;

import dev.jangada.api.format.InputRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.RowGroup;

/**
 * What the footer of a file with field ids says about its rows.
 *
 * @param entries the file's own metadata
 * @param groupOffsets where its row groups start
 * @param columns the columns that are in no list or map
 */
public record ParquetSummary(long rows, Map<String, String> entries, List<Long> groupOffsets, List<Column> columns) {

    /**
     * The statistics of a column.
     *
     * @param nulls empty if the file does not count them
     * @param bounds values between which all others lie; a string is an array of bytes. Empty if they are unknown
     */
    public record Column(int id, long bytes, OptionalLong nulls, List<Object> bounds) {}

    public static ParquetSummary read(InputRange file) throws IOException {
        Footer footer = Footer.read(file);
        List<RowGroup> groups = footer.metadata().getRow_groups();
        return new ParquetSummary(
                groups.stream().mapToLong(RowGroup::getNum_rows).sum(),
                Footer.entries(footer.metadata()),
                groups.stream()
                        .map(group -> Footer.start(group.getColumns().getFirst().getMeta_data()))
                        .toList(),
                footer.root().leaves().stream()
                        .filter(leaf -> leaf.element().isSetField_id()
                                && leaf.descriptor().getMaxRepetitionLevel() == 0)
                        .map(leaf -> column(footer, leaf))
                        .toList());
    }

    private static Column column(Footer footer, StoredColumn leaf) {
        long bytes = 0;
        long nulls = 0;
        boolean countsNulls = true;
        boolean isBounded = true;
        List<Object> bounds = new ArrayList<>();
        for (RowGroup group : footer.metadata().getRow_groups()) {
            ColumnMetaData chunk = group.getColumns().get(leaf.index()).getMeta_data();
            boolean isCounted = chunk.isSetStatistics() && chunk.getStatistics().isSetNull_count();
            long missing = isCounted ? chunk.getStatistics().getNull_count() : 0;
            bytes += chunk.getTotal_compressed_size();
            nulls += missing;
            countsNulls &= isCounted;
            Optional<ChunkBounds> found = ChunkBounds.of(footer, leaf, chunk);
            isBounded &= found.isPresent() || missing == chunk.getNum_values();
            found.ifPresent(each -> Collections.addAll(
                    bounds, ChunkBounds.decode(leaf, each.min()), ChunkBounds.decode(leaf, each.max())));
        }
        return new Column(
                leaf.element().getField_id(),
                bytes,
                countsNulls ? OptionalLong.of(nulls) : OptionalLong.empty(),
                isBounded ? bounds : List.of());
    }
}
