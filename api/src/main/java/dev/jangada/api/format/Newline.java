package dev.jangada.api.format;

/** The separator that follows each record in a file of fixed-length records. */
public enum Newline {
    /** Records follow each other without a separator. */
    NONE,
    /** A line feed follows each record, as on Unix. */
    LF,
    /** A carriage return and a line feed follow each record, as on Windows. */
    CRLF
}
