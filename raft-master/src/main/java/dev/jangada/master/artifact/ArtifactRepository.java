package dev.jangada.master.artifact;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** Stores this master's artifacts, keyed by the SHA-256 digest of their content. Thread-safe. */
public interface ArtifactRepository {
    /** The maximum size of an artifact, in bytes. */
    long LENGTH_MAX = 256L << 20;

    /** Returns whether the artifact is stored completely and durably. */
    boolean holds(String digest);

    /** Starts receiving an artifact of {@code length} bytes. {@link UploadSpace} decides whether there is room. */
    Incoming receive(String digest, long length) throws IOException;

    /** Returns the size of a stored artifact, in bytes. */
    long length(String digest) throws IOException;

    /** Opens a stored artifact for reading. */
    InputStream open(String digest) throws IOException;

    /** Returns the size of each stored artifact by its digest, the least recently requested first. */
    Map<String, Long> lengths();

    /** Deletes an artifact, if it is stored. */
    void delete(String digest) throws IOException;

    /** An artifact that is being received. It is used by one thread at a time. */
    interface Incoming extends AutoCloseable {
        /** Appends the next bytes. */
        void write(byte[] bytes) throws IOException;

        /**
         * Verifies the artifact and makes it durable. Call this after the last write.
         *
         * @throws IOException if writing fails or the content does not match the digest
         */
        void complete() throws IOException;

        /** Discards the received bytes unless the artifact was completed. */
        @Override
        void close();
    }
}
