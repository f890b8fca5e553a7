package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import java.util.Optional;

/**
 * Holds small values by name that all attempts of a job see until it ends, whatever attempts and workers fail. A note is created once,
 * appears whole, and never changes. Each call goes to the storage of the job's output; if that fails, so does the attempt. Used by the
 * thread that calls the function.
 */
public interface WriteOnceStore {

    /** The most bytes that a note has. */
    int MAX_BYTES = 64 << 20;

    /** The content of a note; empty if nobody has created it. Any text is a name. */
    Optional<byte[]> read(String name);

    /**
     * Creates a note unless there is one of that name.
     *
     * @return what the note holds now: the given content, or that of an attempt that was faster
     * @throws JobDefinitionException if the content has more than {@link #MAX_BYTES}
     */
    byte[] create(String name, byte[] content);
}
