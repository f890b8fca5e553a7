package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.RegularFiles;
import dev.jangada.storage.support.JsonFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The content of {@code owner}, which names the job that a staging directory belongs to.
 *
 * @param output the output path as the user gave it
 * @param name the last component of the output path; the staging directory's own name may be truncated
 * @param job the job
 */
record StagingOwner(String output, String name, JobIdentity job) {

    private static final JsonFile<StagingOwner> FILE =
            new JsonFile<>(StagingOwner.class, JsonFile.Style.COMPACT, "remove its directory");

    /** A file that is longer than this is invalid. A job can write any file in its staging directory. */
    private static final int MAX_BYTES = 1 << 20;

    static StagingOwner of(OutputLayout layout) {
        return new StagingOwner(
                layout.displayAs(), layout.output().getFileName().toString(), layout.job());
    }

    void write(Path file) throws IOException {
        DurableFiles.writeNew(file, FILE.encode(this)); // Without it, an old output cannot be restored.
    }

    /** Reads the file. Returns empty if it is missing or invalid. */
    static Optional<StagingOwner> read(Path file) throws IOException {
        Mounts.refresh(file);
        byte[] bytes;
        try (InputStream in = RegularFiles.openIfPresent(file).orElse(InputStream.nullInputStream())) {
            bytes = in.readNBytes(MAX_BYTES);
        }
        try {
            return Optional.of(FILE.decode(bytes, file.toString())).filter(owner -> isPlain(owner.name));
        } catch (StorageException e) {
            return Optional.empty();
        }
    }

    /** Checks that the name is a single path component, because an old output is restored under it. */
    private static boolean isPlain(String name) {
        return !name.isEmpty() && !name.contains("/") && !name.equals(".") && !name.equals("..");
    }
}
