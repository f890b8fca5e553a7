package dev.jangada.engine.programs;

/**
 * A line, record or pair in the model.
 *
 * @param location the file, offset and line number of its input record, with a slash between them and "?" for what is
 *     unknown
 */
record Row(String word, long number, String location) {
    static final String NOWHERE = "?/?/?";

    /** Creates a row without a location, as a grouping or a join produces. */
    static Row grouped(String word, long number) {
        return new Row(word, number, NOWHERE);
    }

    Row with(String newWord, long newNumber) {
        return new Row(newWord, newNumber, location);
    }

    Row with(long newNumber) {
        return with(word, newNumber);
    }
}
