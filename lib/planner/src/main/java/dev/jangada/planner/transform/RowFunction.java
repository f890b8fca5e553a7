package dev.jangada.planner.transform;

import dev.jangada.api.internal.codec.ColumnVectors;
import org.jspecify.annotations.Nullable;

/** Computes a value from a row of column vectors. */
public interface RowFunction {
    @Nullable
    Object at(ColumnVectors vectors, int row) throws Exception;
}
