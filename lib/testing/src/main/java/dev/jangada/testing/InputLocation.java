package dev.jangada.testing;

/**
 * The location of a record in the input.
 *
 * @param file the file name, or an empty string for a generated source
 * @param offset the byte offset, or the record's number in a generated source
 * @param line the line number, or 0 if the job does not read line numbers
 */
record InputLocation(String file, long offset, long line) {

    /** Formats the location for messages. */
    @Override
    public String toString() {
        if (file.isEmpty()) {
            return "record " + offset + " of the generated source";
        }
        return "file " + file + ", byte offset " + offset + (line == 0 ? "" : ", line " + line);
    }
}
