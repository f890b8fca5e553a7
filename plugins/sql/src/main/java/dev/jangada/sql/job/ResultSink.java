package dev.jangada.sql.job;

import dev.jangada.api.staged.StageTask;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.logical.Plan;
import java.io.IOException;
import java.util.List;

/** Turns the rows of a query into the records of its operator. Immutable. */
public interface ResultSink {
    /** Runs the query of a task, emits records, and returns the number of rows. */
    long write(Duck duck, String query, List<Column> columns, StageTask task) throws Exception;

    /** Refuses a result with these columns before any task runs. */
    default void check(Duck duck, List<Column> columns) throws IOException {}

    /** Returns whether the rows become text, in which a time can keep its spelling. */
    default boolean writesText() {
        return false;
    }

    /** Returns the sink for the tasks of a query. */
    default ResultSink knowing(Guesses guesses) {
        return this;
    }

    /** Returns the part of a query's result that is needed. */
    default Plan wanted(Plan result) {
        return result;
    }
}
