package dev.jangada.engine.column;

import dev.jangada.common.type.Selection;

/**
 * Passes the rows on as records.
 *
 * @param columns those that the operators read. The other components of a record are arbitrary
 */
record RecordSink(long columns, RecordPasser passer) implements ColumnSink {
    @Override
    public void accept(Selection selection) throws Exception {
        selection.require(columns);
        passer.pass(selection, 0, selection.size());
    }
}
