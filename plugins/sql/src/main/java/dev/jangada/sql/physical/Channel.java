package dev.jangada.sql.physical;

import dev.jangada.sql.duck.Column;
import java.util.List;

/**
 * Stored rows, as a fragment reads them. Each task of the writing stages has left a part, which is divided into
 * buckets.
 *
 * @param view the name under which the fragment reads the rows
 * @param stages the stages whose parts follow each other
 * @param minTasks the number of tasks that should read the rows, however few these are
 */
public record Channel(
        String view, List<Integer> stages, int buckets, Share share, List<Column> columns, long bytes, int minTasks) {
    /** What each task reads. */
    public enum Share {
        /** A range of the parts. */
        PARTS,
        /** A range of the buckets of all parts. */
        BUCKETS,
        ALL
    }
}
