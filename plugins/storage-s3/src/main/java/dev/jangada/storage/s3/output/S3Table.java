package dev.jangada.storage.s3.output;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableStaging;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3ReadableFile;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.table.ChangeLog;
import dev.jangada.storage.table.TablePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * A table in an S3 bucket. Thread-safe.
 *
 * @param root its key prefix, which ends with a slash
 */
public record S3Table(S3Objects objects, S3Location root) implements TableFiles {
    private static final int BUFFER_BYTES = 256 << 10;

    S3Location key(String name) {
        return root.with(root.key() + name);
    }

    private S3Location prefix(String directory) {
        return directory.isEmpty() ? root : key(directory + "/");
    }

    @Override
    public String path(String name) {
        return key(name).toString().replaceFirst("/$", "");
    }

    @Override
    public void visit(String directory, Predicate<String> enters, Predicate<StoredFile> visitor)
            throws StorageException {
        try {
            for (S3Object object : objects.list(root, prefix(directory).key())) {
                String name = object.key().substring(root.key().length());
                boolean isReached = TablePaths.above(name).stream()
                        .filter(above -> above.length() > directory.length())
                        .allMatch(enters);
                boolean isMarker = object.key().endsWith("/") && object.size() == 0;
                if (isReached
                        && !isMarker
                        && !("/" + name).contains("/" + PartNames.STAGING_MARK)
                        && !visitor.test(new StoredFile(name, object.size(), object.eTag()))) {
                    return;
                }
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list " + path(directory), root, e);
        }
    }

    @Override
    public Optional<Manifest> manifest(String directory) throws StorageException {
        S3Location file = key(PartNames.file(directory, OutputArea.MANIFEST));
        Optional<byte[]> bytes = objects.get(file);
        return bytes.isEmpty() ? Optional.empty() : Optional.of(ManifestJson.decode(bytes.get(), file.toString()));
    }

    @Override
    public Optional<JobIdentity> publisher(String directory) throws StorageException {
        return objects.get(key(PartNames.file(directory, OutputArea.MANIFEST))).flatMap(ManifestJson::ownerOf);
    }

    /** A rewritten object loses its mark. */
    @Override
    public boolean wasRewritten(String directory, JobIdentity publisher, PartSummary part) throws StorageException {
        return objects.mark(key(PartNames.file(directory, part.name())))
                .filter(mark -> !layout(directory, publisher).isOurs(mark))
                .isPresent();
    }

    private S3OutputLayout layout(String directory, JobIdentity job) {
        return new S3OutputLayout(prefix(directory), path(directory), job);
    }

    @Override
    public Optional<String> damage(String directory, PartSummary part) throws StorageException {
        S3Location location = key(PartNames.file(directory, part.name()));
        if (objects.head(location).isEmpty()) {
            return Optional.of("there is no object " + location);
        }
        CRC32C crc = new CRC32C();
        long length = 0;
        try (S3ReadableFile file = new S3ReadableFile(objects, location)) {
            file.expect(0, part.bytes());
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = 0; read >= 0; read = file.read(length, buffer, 0, buffer.length)) {
                crc.update(buffer, 0, read);
                length += read;
            }
        }
        if (length != part.bytes()) {
            return Optional.of(location + " has " + length + " bytes where " + part.bytes() + " were written");
        }
        return (int) crc.getValue() == part.crc32c()
                ? Optional.empty()
                : Optional.of(location + " is damaged: its checksum does not match the manifest");
    }

    @Override
    public void repair(String directory, JobIdentity job) throws StorageException {
        new S3Repair(layout(directory, job), objects, false).run();
    }

    private S3Location inLog(String name) {
        return key(ChangeLog.DIRECTORY + "/" + name);
    }

    @Override
    public List<String> logNames() throws StorageException {
        List<String> names = new ArrayList<>();
        visit(ChangeLog.DIRECTORY, any -> false, file -> names.add(TablePaths.lastLevel(file.name())));
        return names;
    }

    @Override
    public Optional<byte[]> readEntry(String name) throws StorageException {
        return objects.get(inLog(name));
    }

    @Override
    public void createEntry(String name, byte[] content) throws StorageException {
        objects.putOnce(inLog(name), content);
    }

    @Override
    public void createReceipt(String name) throws StorageException {
        objects.putOnce(inLog(name), new byte[0]);
    }

    @Override
    public void deleteFromLog(String name) throws StorageException {
        objects.delete(inLog(name));
    }

    @Override
    public TableStaging staging(JobIdentity job, String displayAs) throws StorageException {
        return new S3TableStaging(this, S3OutputLayout.of(root.toString(), job));
    }
}
