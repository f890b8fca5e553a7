package dev.jangada.storage.local;

import java.nio.file.Path;

/**
 * The paths inside a staging directory, under the directory's current name. {@code docs/internals/formats/output.md}
 * shows the layout.
 */
record StagingLayout(Path directory) {

    /** Returns the file that names the job. */
    Path owner() {
        return directory.resolve("owner.json");
    }

    /** Returns the file that the process of an embedded cluster locks. */
    Path alive() {
        return directory.resolve("alive");
    }

    /** Returns the directory of the attempts' private files. */
    Path attempts() {
        return directory.resolve("attempts");
    }

    /** Returns one attempt's version of a part. */
    Path attempt(String partName, int attempt) {
        return attempts().resolve(partName + "." + attempt);
    }

    /** Returns the directory of one attempt's files, if its part has several. */
    Path files(String listName, int attempt) {
        return attempts().resolve(attempt(listName, attempt).getFileName() + ".d");
    }

    /** Returns the directory of the job's write-once store. */
    Path writeOnceStore() {
        return directory.resolve("write-once");
    }

    /** Returns the directory of the job's stored outputs. */
    Path storedFiles() {
        return directory.resolve("stored");
    }

    /** Returns the directory in which the output is assembled. Publication renames it to the output path. */
    Path complete() {
        return directory.resolve("final");
    }

    /** Returns the name that {@link #complete} gets if its files are to be moved into an existing directory. */
    Path merging() {
        return directory.resolve("merging");
    }

    /** Returns the directory that receives the old output. It exists only while an old output may be moved aside. */
    Path replaceable() {
        return directory.resolve("replaced");
    }

    /** Returns the name that {@link #replaceable} gets once no output may be moved aside any more. */
    Path sealed() {
        return directory.resolve("sealed");
    }

    /** Returns the old output inside {@link #replaceable} or {@link #sealed}. */
    static Path old(Path parent) {
        return parent.resolve("old");
    }

    /** Returns the empty file that an attempt creates just before it verifies its part. */
    Path verificationMarker(String partName, int attempt) {
        return attempts().resolve(partName + "." + attempt + ".verified");
    }
}
