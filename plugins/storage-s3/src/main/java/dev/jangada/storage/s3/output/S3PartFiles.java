package dev.jangada.storage.s3.output;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartTree;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.s3.client.UploadStream;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Uploads the files of an attempt's {@link PartFiles} or {@link PartTree} on commit. There may be thousands of files,
 * each too small for an upload chunk, so they are first written to a local output in the temporary directory. Owned by
 * the attempt's thread.
 */
final class S3PartFiles {

    /** The number of concurrent uploads. Each uses a buffer of up to 8 MiB, or more for a file above 78 GiB. */
    private static final int AT_ONCE = 8;

    private static final int READ_BYTES = 256 << 10;

    private final S3OutputLayout layout;
    private final S3Uploads uploads;
    private final PendingUploadStore pendingUploads;
    private final String partName;
    private final int attempt;
    private final Path directory;
    private final OutputArea area;
    private final Queue<OpenUpload> open = new ConcurrentLinkedQueue<>();
    private boolean committed;

    private S3PartFiles(S3OutputLayout layout, S3Objects objects, String partName, int attempt, Path directory)
            throws StorageException {
        this.layout = layout;
        this.uploads = new S3Uploads(objects);
        this.pendingUploads = new PendingUploadStore(layout, objects);
        this.partName = partName;
        this.attempt = attempt;
        this.directory = directory;
        this.area = Storages.forPath("/").output(output().toString(), JobIdentity.SPOOL);
        area.prepare(false);
    }

    /** Starts a part that has one file per named output. */
    static PartFiles files(S3OutputLayout layout, S3Objects objects, String partName, int attempt)
            throws StorageException {
        S3PartFiles spool = create(layout, objects, partName, attempt);
        PartFiles local = spool.area.createFiles(partName, attempt);
        return new PartFiles() {
            @Override
            public void append(String output, String extension, long records, byte[] bytes, int length)
                    throws StorageException {
                local.append(output, extension, records, bytes, length);
            }

            @Override
            public PartSummary commit() throws StorageException {
                return spool.uploadAll(local.commit());
            }

            @Override
            public void close() throws StorageException {
                local.close();
                spool.release();
            }
        };
    }

    /** Starts a part whose files another program writes. */
    static PartTree tree(S3OutputLayout layout, S3Objects objects, String partName, int attempt)
            throws StorageException {
        S3PartFiles spool = create(layout, objects, partName, attempt);
        PartTree local = spool.area.createTree(partName, attempt);
        return new PartTree() {
            @Override
            public String location() {
                return local.location();
            }

            @Override
            public Optional<PartSummary> commit(long records) throws StorageException {
                Optional<PartSummary> whole = local.commit(records);
                if (whole.isEmpty()) {
                    spool.release();
                    return whole;
                }
                return Optional.of(spool.uploadAll(whole.get()));
            }

            @Override
            public void close() throws StorageException {
                local.close();
                spool.release();
            }
        };
    }

    private static S3PartFiles create(S3OutputLayout layout, S3Objects objects, String partName, int attempt)
            throws StorageException {
        Path directory;
        try {
            directory = Files.createTempDirectory("jangada-" + layout.job().tag() + "-");
        } catch (IOException e) {
            throw onDisk(e);
        }
        return new S3PartFiles(layout, objects, partName, attempt, directory);
    }

    private Path output() {
        return directory.resolve("files");
    }

    private static StorageException onDisk(IOException e) {
        return e instanceof StorageException failure
                ? failure
                : StorageException.temporary(
                        "Cannot buffer files for the upload: " + e.getMessage()
                                + "; check the free space in the temporary directory (TMPDIR).",
                        e);
    }

    /** Uploads the files of a part that was committed to the local output, and stores their upload record. */
    private PartSummary uploadAll(PartSummary whole) throws StorageException {
        area.publish(new Manifest(JobIdentity.SPOOL, partName, List.of(whole)));
        Path manifest = output().resolve(OutputArea.MANIFEST);
        try {
            List<PartSummary> written = ManifestJson.read(manifest).parts();
            String suffix = pendingUploads.suffix();
            int crc = pendingUploads.commit(
                    whole.name(), attempt, ParallelRequests.each(written, AT_ONCE, file -> upload(file, suffix)));
            committed = true;
            // The local output omits the file that stands for an empty table, if the same part has rows.
            long bytes = written.stream().mapToLong(PartSummary::bytes).sum();
            return new PartSummary(whole.name(), attempt, whole.records(), bytes, crc);
        } catch (IOException e) {
            throw onDisk(e);
        }
    }

    private OpenUpload upload(PartSummary file, String suffix) throws StorageException {
        UploadStream stream = UploadStream.ofFile(
                uploads, layout.part(PartNames.tagged(file.name(), suffix)), layout.mark(attempt), file.bytes());
        byte[] buffer = new byte[(int) Math.min(READ_BYTES, file.bytes() + 1)];
        try (InputStream in = Files.newInputStream(output().resolve(file.name()))) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                stream.write(buffer, 0, read);
            }
            OpenUpload upload = stream.finish(file.records());
            if (upload.content().bytes() != file.bytes() || upload.content().crc32c() != file.crc32c()) {
                throw StorageException.temporary(
                        "Cannot commit " + partName + ": " + file.name() + " changed in " + directory
                                + " before it was uploaded; check the disk, and that no program still writes there.",
                        null);
            }
            open.add(upload);
            return upload;
        } catch (IOException e) {
            stream.abort();
            throw onDisk(e);
        }
    }

    /** Deletes the local files, and aborts the uploads unless they are committed. */
    private void release() throws StorageException {
        if (!committed) {
            for (OpenUpload upload : open) {
                uploads.abort(upload);
            }
        }
        try {
            FileTrees.delete(directory);
        } catch (IOException e) {
            throw onDisk(e);
        }
    }
}
