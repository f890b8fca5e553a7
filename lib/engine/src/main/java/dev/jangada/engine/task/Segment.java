package dev.jangada.engine.task;

import java.io.InputStream;
import java.nio.file.Path;

/** The part of a map task's run file that belongs to one partition, or to consecutive partitions. It may be empty. */
public sealed interface Segment {

    /** Returns the index of the map task that wrote the segment. */
    int mapIndex();

    /** Returns the length in bytes. */
    long length();

    /**
     * A segment in a local file, which is read in place. The file must exist until the reduce attempt ends.
     *
     * @param mapIndex the map task that wrote the segment
     * @param file the run file
     * @param offset the offset of the segment in the file
     * @param length the length in bytes
     */
    record InFile(int mapIndex, Path file, long offset, long length) implements Segment {}

    /**
     * A segment that arrives over the network. The engine reads it completely and closes the stream before it requests
     * the next segment.
     *
     * @param mapIndex the map task that wrote the segment
     * @param length the length in bytes
     * @param stream the content
     */
    record Streamed(int mapIndex, long length, InputStream stream) implements Segment {}
}
