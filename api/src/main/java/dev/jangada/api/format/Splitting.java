package dev.jangada.api.format;

import dev.jangada.api.annotation.Experimental;

/** How the files of a {@link ReadFormat} may be divided among tasks. Only {@link #NONE} reads empty files. */
@Experimental
public enum Splitting {
    /** Each range is a whole file. */
    NONE,

    /** A range may start at any byte. The reader finds the first record that starts in it. */
    BYTES,

    /**
     * Like {@link #BYTES}, for files without a header in which each line can be read without the others. The framework
     * then also splits bzip2 files. The range of such a file presents only some of its lines, and offsets count from
     * the start of that excerpt.
     *
     * <p>The reader must use only {@link InputRange#openStream}. If {@link InputRange#start()} is not 0, it must begin
     * one byte earlier and skip past the first line feed. Its records must not contain offsets.
     */
    LINES,

    /**
     * Like {@link #BYTES}, for readers that need {@link InputRange#firstLineNumber()}. The framework counts the line
     * feeds in each file that it splits, which takes an extra pass over the input.
     */
    NUMBERED_LINES
}
