package dev.jangada.master.artifact;

import java.io.IOException;

/** Thrown when an artifact cannot be stored or read. The message tells the user what to do. */
public final class ArtifactException extends IOException {
    ArtifactException(String message) {
        super(message);
    }
}
