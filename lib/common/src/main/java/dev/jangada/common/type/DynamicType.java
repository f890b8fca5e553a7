package dev.jangada.common.type;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.Operator;
import dev.jangada.api.type.Type;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The type of rows whose columns are known only when the job runs. All parts of an output need the same columns, so the
 * planner adds a step that finds them before any part is written. Rows cannot be keys. Thread-safe.
 *
 * @param <T> the class of the rows
 */
public interface DynamicType<T> extends Type<T> {

    /** Returns bytes that are equal exactly if the rows are equal. */
    byte[] identity(T row);

    /** Returns a format that reads only enough of the same files to find their columns, if there is one. */
    Optional<ReadFormat<T>> headers(ReadFormat<T> source);

    /** Returns the function that turns values into rows for an output, or empty if their columns are known already. */
    Optional<UnaryOperator<Object>> from(Type<?> values, WriteFormat<Object> output);

    /** Returns an output that writes the same rows for an external table. */
    WriteFormat<Object> into(WriteFormat<Object> output, ExternalRows table);

    /** Returns an output for rows that all have the same columns, as those of a query do. It needs no survey. */
    WriteFormat<Object> uniform(WriteFormat<Object> output);

    /** Returns the survey that an output needs, or empty if each row can be written on its own. */
    Optional<Survey<T>> survey(WriteFormat<Object> output);

    /** Finds the columns of an output. A summary is the encoding of the columns of some rows. */
    interface Survey<T> {

        /** Returns an operator that emits the summary of a task's rows or headers. */
        Operator<T, byte[]> operator();

        /** Combines two summaries. It is associative and commutative. */
        byte[] merge(byte[] first, byte[] second);

        /** Returns the output that uses the summary of all rows, which has no bytes if there were none. */
        WriteFormat<Object> output(Supplier<byte[]> summary);
    }
}
