package dev.jangada.worker.artifact;

import java.io.IOException;
import java.io.OutputStream;

/** Downloads artifacts. In production, the source is the masters. */
@FunctionalInterface
public interface ArtifactSource {

    /**
     * Writes the bytes of an artifact to a stream. The caller verifies them.
     *
     * @throws IOException if the artifact is unavailable
     */
    void fetch(String digest, OutputStream target) throws IOException;
}
