package dev.jangada.planner;

import dev.jangada.api.DataSet;
import dev.jangada.api.type.Type;

/** Tells plugins what the API does not say about a data set. */
public final class DataSetTypes {
    private DataSetTypes() {}

    /** Returns the type of the records of a data set. */
    public static Type<Object> of(DataSet<?> records) {
        return ((RecordDataSet<?>) records).types().valueType();
    }
}
