package dev.jangada.storage.local;

import dev.jangada.storage.PartNames;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The paths inside a staging directory, under the directory's current name. {@code docs/internals/formats/output.md}
 * shows the layout.
 *
 * @param isFirstFormat whether it has format 1, in which no name is {@linkplain MaskedNames masked}
 */
record StagingLayout(Path directory, boolean isFirstFormat) {

    /** Describes a new staging directory. */
    StagingLayout(Path directory) {
        this(directory, false);
    }

    /** Describes an existing staging directory, in whichever format it has. */
    static StagingLayout found(Path directory) throws IOException {
        StagingLayout first = new StagingLayout(directory, true);
        return LocalPaths.present(first.owner()) ? first : new StagingLayout(directory);
    }

    /** Returns the file that names the job. With an extension, a reader of JSON would take it for a row. */
    Path owner() {
        return directory.resolve(isFirstFormat ? "owner.json" : "owner");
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
        boolean isMasked = !isFirstFormat && !PartNames.isList(partName);
        return attempts().resolve((isMasked ? MaskedNames.of(partName) : partName) + "." + attempt);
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

    /** Returns the name that {@link #complete} gets once it has all new partitions of a table. */
    Path ready() {
        return directory.resolve("ready");
    }

    /** Returns the file that says what the job is to change in a table. It exists while the job may commit. */
    Path intent() {
        return directory.resolve("intent");
    }

    /** Returns the directory of the plans to change a table. Only the job of a table has it. */
    Path plans() {
        return directory.resolve("plans");
    }

    /** Returns the name that {@link #complete} gets if its files are to be moved into an existing directory. */
    Path merging() {
        return directory.resolve("merging");
    }

    /** Returns the name that {@link #complete} gets when the job is aborted. */
    Path unpublished() {
        return directory.resolve("unpublished");
    }

    /** Returns the directory that receives the old output. It exists only while an old output may be moved aside. */
    Path replaceable() {
        return directory.resolve("replaced");
    }

    /** Returns the name that {@link #replaceable} gets once no output may be moved aside any more. */
    Path sealed() {
        return directory.resolve("sealed");
    }

    /** Returns the name that the old output gets once it has been checked, so that its parts may be masked. */
    Path masked() {
        return sealed().resolve("masked");
    }

    /** Returns the places in which the old output can be, in the order in which it reaches them. */
    List<Path> placesOfOld() {
        return List.of(old(replaceable()), old(sealed()), masked());
    }

    /** Returns the old output inside {@link #replaceable} or {@link #sealed}. */
    static Path old(Path parent) {
        return parent.resolve("old");
    }

    /** Returns the empty file that an attempt creates just before it verifies its part. */
    Path verificationMarker(String partName, int attempt) {
        return attempts().resolve(attempt(partName, attempt).getFileName() + ".verified");
    }
}
