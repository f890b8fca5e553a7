package dev.jangada.planner;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.staged.StagedOperator;
import java.util.List;

/** Lets plugins add a {@link StagedOperator} to a job. */
public final class StagedDataSets {
    private StagedDataSets() {}

    /**
     * Returns the records that an operator emits.
     *
     * @param inputs the data sets that its stages read; each must be the result of {@link DataSet#transform}, which has no input locations
     * @throws JobDefinitionException in the body of a loop
     */
    public static <R> DataSet<R> of(JobBuilder job, StagedOperator operator, List<DataSet<Utf8>> inputs, Type<R> type) {
        return ((GraphBuilder) job).staged(operator, inputs, type);
    }

    /** Returns the type of the records of a data set. */
    public static Type<Object> typeOf(DataSet<?> records) {
        return ((RecordDataSet<?>) records).types().valueType();
    }
}
