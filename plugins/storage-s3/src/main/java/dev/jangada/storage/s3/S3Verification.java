package dev.jangada.storage.s3;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3ReadableFile;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Reads a published output in S3 and compares it with its manifest. */
final class S3Verification {

    private static final int BUFFER_BYTES = 256 << 10;
    private static final int AT_ONCE = 4;

    private final S3Objects objects;
    private final S3Location directory;

    S3Verification(S3Objects objects, S3Location directory) {
        this.objects = objects;
        this.directory = directory;
    }

    static OutputVerification of(S3Objects objects, String output) throws StorageException {
        S3Location location = S3Location.of(output);
        return new S3Verification(objects, location.with(location.directory())).run(output);
    }

    private OutputVerification run(String output) throws StorageException {
        S3Location file = in(OutputArea.MANIFEST);
        byte[] bytes = objects.get(file)
                .orElseThrow(() -> StorageException.permanent("There is no output of a job at " + output
                        + ": it has no object " + OutputArea.MANIFEST
                        + "; name the directory that was given to the job as its output."));
        Manifest manifest = ManifestJson.decode(bytes, file.toString());
        List<String> damages = new ArrayList<>();
        for (Optional<String> damage : ParallelRequests.each(manifest.parts(), AT_ONCE, this::damage)) {
            damage.ifPresent(damages::add);
        }
        damages.addAll(unlistedObjects(manifest));
        return new OutputVerification(
                manifest.owner().job(), manifest.parts().size(), manifest.records(), manifest.bytes(), damages);
    }

    private S3Location in(String name) {
        return directory.with(directory.key() + name);
    }

    private Optional<String> damage(PartSummary part) throws StorageException {
        S3Location location = in(part.name());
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

    /** Reports visible objects that the manifest does not list, and a missing {@code _SUCCESS}. */
    private List<String> unlistedObjects(Manifest manifest) throws StorageException {
        Set<String> known = new HashSet<>();
        manifest.parts().forEach(part -> known.add(part.name()));
        List<String> unlisted = new ArrayList<>();
        boolean isComplete = false;
        try {
            for (S3Object object : objects.list(directory, directory.key())) {
                String name = object.key().substring(directory.key().length());
                isComplete |= name.equals(OutputArea.SUCCESS);
                if (!known.contains(name) && !GlobPattern.hidden(Path.of(name))) {
                    unlisted.add(directory.with(object.key()) + " is not in the manifest");
                }
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list " + directory, directory, e);
        }
        if (!isComplete) {
            unlisted.add("there is no object " + in(OutputArea.SUCCESS));
        }
        return unlisted;
    }
}
