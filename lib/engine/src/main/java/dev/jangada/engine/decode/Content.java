package dev.jangada.engine.decode;

/** What a job takes the bytes of its input files for, once they are unpacked. */
public enum Content {
    /** Lines of text in UTF-8, or what passes for it. */
    LINES,
    /** Whole texts; an archive is one that only the job understands. */
    DOCUMENTS,
    /** Bytes that mean nothing to anybody else. */
    RECORDS
}
