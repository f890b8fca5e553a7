package dev.jangada.planner;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.DataSet;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.graph.Node;
import org.jspecify.annotations.Nullable;

/** Drops the input locations of records, which would be stored with them. A staged operator reads the stored bytes. */
final class BareBlocks implements Operator<Utf8, Utf8> {
    private @Nullable Collector<Utf8> out;

    /** Returns a data set whose records have no locations. */
    static DataSet<Utf8> of(DataSet<Utf8> records) {
        boolean isBare = ((RecordDataSet<Utf8>) records).use() instanceof Node.Transformed step
                && !step.transform().keepsLocation()
                && DataSetTypes.of(records).equals(Type.TEXT);
        return isBare ? records : records.transform(Type.TEXT, BareBlocks::new);
    }

    @Override
    public void open(TaskContext context, Collector<Utf8> next) {
        out = next;
    }

    @Override
    public void accept(Utf8 block) {
        requireNonNull(out).emit(block);
    }
}
