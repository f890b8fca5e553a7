package dev.jangada.storage.local;

import java.nio.file.Path;

/**
 * Locates what lies in a staging directory, whatever it is called at the moment. {@code docs/internals/formats/output.md} has the
 * picture.
 */
record StagingLayout(Path directory) {

    /** Says whose staging directory this is. */
    Path owner() {
        return directory.resolve("owner.json");
    }

    /** Locked by the process that the job cannot outlive, if there is one. */
    Path alive() {
        return directory.resolve("alive");
    }

    /** Private files of attempts. */
    Path attempts() {
        return directory.resolve("attempts");
    }

    /** One attempt's version of a part. */
    Path attempt(String partName, int attempt) {
        return attempts().resolve(partName + "." + attempt);
    }

    /** The files of one attempt's version of a part that is a list of them. */
    Path files(String listName, int attempt) {
        return attempts().resolve(attempt(listName, attempt).getFileName() + ".d");
    }

    /** What the job's own code keeps until the job ends. */
    Path notes() {
        return directory.resolve("notes");
    }

    /** The files of the job's checkpoints. */
    Path checkpoints() {
        return directory.resolve("checkpoints");
    }

    /** The output as it grows during publication; gone once it is the output. */
    Path complete() {
        return directory.resolve("final");
    }

    /** Exists while an old output may be moved aside into it. */
    Path replaceable() {
        return directory.resolve("replaced");
    }

    /** What {@link #replaceable} is renamed to once nothing may be moved aside any more. */
    Path sealed() {
        return directory.resolve("sealed");
    }

    /** The old output within {@link #replaceable} or {@link #sealed}. */
    static Path old(Path parent) {
        return parent.resolve("old");
    }
}
