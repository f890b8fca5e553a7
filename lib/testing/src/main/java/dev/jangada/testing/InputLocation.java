package dev.jangada.testing;

/**
 * Tells where a record comes from.
 *
 * @param file the name of its file; empty if its source is generated
 * @param offset the offset of its first byte, or its number in a generated source
 * @param line the number of its line, or 0 when the program has not asked for numbers
 */
record InputLocation(String file, long offset, long line) {

    /** As messages show it. */
    @Override
    public String toString() {
        if (file.isEmpty()) {
            return "record " + offset + " of the generated source";
        }
        return "file " + file + ", byte offset " + offset + (line == 0 ? "" : ", line " + line);
    }
}
