package dev.jangada.storage.table;

import dev.jangada.common.TableWrite;
import dev.jangada.storage.support.JsonFile;
import java.util.List;

/**
 * What a job is to change, and how it found the table when it began.
 *
 * @param base the number of the latest entry of the log
 * @param table the tag in the table's manifest, or an empty string if it had none
 * @param readsTable whether an input of the job is inside the table
 */
record Intent(List<TableWrite> tables, long base, String table, boolean readsTable) {
    static final JsonFile<Intent> FILE = new JsonFile<>(Intent.class, JsonFile.Style.CHECKSUMMED, "run the job again");
}
