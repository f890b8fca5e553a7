package dev.jangada.storage.s3;

import dev.jangada.storage.Ancestor;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3ReadableFile;
import dev.jangada.storage.s3.output.S3OutputArea;
import dev.jangada.storage.s3.output.S3OutputLayout;
import dev.jangada.storage.s3.output.S3PublishStep;
import dev.jangada.storage.s3.output.S3Table;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.ManifestJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.s3.S3Client;

/** Storage in Amazon S3 or an S3-compatible server. */
public final class S3Storage implements Storage {

    private final S3Objects objects;

    public S3Storage(S3Client client) {
        this.objects = new S3Objects(client);
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        return new S3Listing(objects, pattern, displayAs).run();
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        return new S3ReadableFile(objects, S3Location.of(path));
    }

    @Override
    public Optional<ReadableFile> openAhead(String path, long length) throws StorageException {
        S3ReadableFile file = new S3ReadableFile(objects, S3Location.of(path));
        file.fetchAhead(length);
        return Optional.of(file);
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        return output(outputPath, job, S3PublishStep::passed);
    }

    public OutputArea output(String outputPath, JobIdentity job, S3PublishStep.Observer observer)
            throws StorageException {
        return new S3OutputArea(S3OutputLayout.of(outputPath, job), objects, observer);
    }

    /** Compares paths only, because S3 has no links. */
    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException {
        S3Location target = S3Location.of(output);
        for (String input : inputs) {
            S3Location source = S3Location.of(input);
            if (source.bucket().equals(target.bucket()) && overlaps(source, target.directory(), input)) {
                throw StorageException.permanent("The output " + output + " and the input " + input
                        + " overlap: the job would read what it writes; choose an output outside the inputs.");
            }
        }
        for (InputFile file : files) {
            if (file.path().startsWith(target.with(target.directory()).toString())) {
                throw StorageException.permanent("The input file " + file.displayName() + " is inside the output "
                        + output + ": choose an output outside the inputs.");
            }
        }
    }

    private static boolean overlaps(S3Location source, String target, String input) throws StorageException {
        if (!GlobPattern.isGlob(source.key())) {
            return target.startsWith(source.directory()) || source.directory().startsWith(target);
        }
        GlobPattern glob = GlobPattern.parse(source.key(), input);
        return glob.base().startsWith(target)
                || (target.startsWith(glob.base())
                        && glob.touches(Path.of(target.substring(glob.base().length()))));
    }

    @Override
    public TableFiles table(String directory) throws StorageException {
        S3Location location = S3Location.of(directory);
        return new S3Table(objects, location.with(location.directory()));
    }

    @Override
    public MetadataStore metadata(String location) {
        return new S3Metadata(objects);
    }

    @Override
    public CacheFiles cache(String directory, boolean creates) throws StorageException {
        S3Location location = S3Location.of(directory);
        location.checkWritable();
        return new S3CacheFiles(objects, location);
    }

    @Override
    public List<Ancestor> ancestors(String path) throws StorageException {
        S3Location location = S3Location.of(path);
        List<Ancestor> ancestors = new ArrayList<>();
        String directory = location.directory();
        for (int end = directory.length() - 1; end >= 0; end = directory.lastIndexOf('/', end - 1)) {
            S3Location at = location.with(directory.substring(0, end));
            ancestors.add(new Ancestor(at.toString(), publisher(at)));
        }
        ancestors.add(new Ancestor("s3://" + location.bucket(), Optional.empty()));
        return ancestors;
    }

    private Optional<JobIdentity> publisher(S3Location directory) throws StorageException {
        return manifestBytes(directory).flatMap(ManifestJson::ownerOf);
    }

    @Override
    public Optional<Manifest> manifest(String directory) throws StorageException {
        S3Location location = S3Location.of(directory);
        Optional<byte[]> bytes = location.key().isEmpty() ? Optional.empty() : manifestBytes(location);
        try {
            return bytes.isEmpty() ? Optional.empty() : Optional.of(ManifestJson.decode(bytes.get(), directory));
        } catch (StorageException e) {
            return Optional.empty(); // The listing refuses a damaged manifest that belongs to the input.
        }
    }

    private Optional<byte[]> manifestBytes(S3Location directory) throws StorageException {
        try {
            return objects.get(directory.with(directory.key() + "/" + OutputArea.MANIFEST));
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.empty(); // The permission to write an output need not cover the keys above it.
        }
    }
}
