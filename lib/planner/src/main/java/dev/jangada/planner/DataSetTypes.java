package dev.jangada.planner;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ExternalRows;
import java.util.Optional;

/** Tells plugins what the API does not say about a data set. */
public final class DataSetTypes {
    private DataSetTypes() {}

    /** Returns the type of the records of a data set. */
    public static Type<Object> of(DataSet<?> records) {
        return ((RecordDataSet<?>) records).types().valueType();
    }

    /** Returns the external table to which a job writes, if its output is one. */
    public static Optional<ExternalRows> outputTable(JobBuilder job) {
        return ((GraphBuilder) job).outputTable();
    }
}
