package dev.jangada.worker.job;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Resolves artifact digests to local files, and may fetch them first. */
@FunctionalInterface
public interface ArtifactPaths {

    /** Returns the files of the artifacts, in the order of the digests. */
    List<Path> paths(List<String> digests) throws IOException;
}
