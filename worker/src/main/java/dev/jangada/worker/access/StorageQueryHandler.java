package dev.jangada.worker.access;

import com.google.protobuf.ByteString;
import dev.jangada.protocol.v1.DataFileRange;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.protocol.v1.StorageQuery;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.ResultPaths;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import dev.jangada.storage.fingerprint.InputFingerprint;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.local.UntrustedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Answers the storage queries that clients send through the leader. Thread-safe.
 *
 * <p>This code runs in the worker, outside the job sandbox, for any user who may submit jobs. It therefore writes
 * nothing, and returns the content only of files that are named like a data set's versions and tables, and of results
 * whose secret the client knows. It never follows a link with such a name. A path that the caller may not read looks
 * like a missing one.
 */
public final class StorageQueryHandler {
    /** Keeps a response small enough not to delay the heartbeats behind it. */
    static final int MAX_READ_BYTES = 256 << 10;

    private static final int MAX_NAME_BYTES = 1 << 20;
    private static final String VERSION_NAME = "[0-9]{10,18}\\.(json|made)";
    private static final Pattern VERSION =
            Pattern.compile("(?s).*/(versions/" + VERSION_NAME + "|history/[0-9]{10,18}\\.(json|tables))");
    private static final Pattern TABLE = Pattern.compile("(?s).*/runs/[^/]+/part-r-[0-9]{5,9}");

    private StorageQueryHandler() {}

    /** Answers a query, and reports any failure in the answer. May block for as long as the storage does. */
    public static StorageAnswer answer(StorageQuery query) {
        StorageAnswer.Builder answer = StorageAnswer.newBuilder();
        QueryRights caller = new QueryRights(Optional.of(query.getRights()).filter(any -> query.hasRights()));
        try {
            switch (query.getQuestionCase()) {
                case INPUTS -> {
                    for (String path : query.getInputs().getPathsList()) {
                        Optional<String> refusal = caller.refusalToRead(path);
                        refusal.ifPresent(answer::setRefusal);
                        InputFingerprint view =
                                refusal.isEmpty() ? InputFingerprint.of(path) : InputFingerprint.UNLISTED;
                        answer.addViews(ByteString.copyFrom(view.encode()));
                    }
                }
                case DIRECTORIES -> {
                    for (String path : query.getDirectories().getPathsList()) {
                        caller.checkDirectory(path);
                        answer.addViews(ByteString.copyFrom(
                                DirectoryFingerprint.of(path).encode()));
                        answer.addWritable(DirectoryFingerprint.isWritable(path));
                    }
                }
                case OUTPUTS -> {
                    for (String path : query.getOutputs().getPathsList()) {
                        answer.addViews(
                                ByteString.copyFromUtf8(caller.maySeeOutput(path) ? Storages.publisherTag(path) : ""));
                    }
                }
                case VERSIONS -> {
                    for (String path : query.getVersions().getPathsList()) {
                        ByteBuffer view = ByteBuffer.allocate(Long.BYTES);
                        if (caller.refusalToRead(path).isEmpty()) {
                            Storages.versionSum(path).ifPresent(view::putLong);
                        }
                        answer.addViews(ByteString.copyFrom(view.flip()));
                    }
                }
                case READ ->
                    read(query.getRead(), caller).map(ByteString::copyFrom).ifPresent(answer::setContent);
                case LIST -> answer.addAllNames(list(query.getList(), caller));
                case QUESTION_NOT_SET -> answer.setError("This worker does not support the query: upgrade it.");
            }
        } catch (StorageException e) {
            answer.clear().setError(String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            answer.clear().setError(e.toString());
        }
        return answer.setId(query.getId()).build();
    }

    private static Optional<byte[]> read(DataFileRange range, QueryRights caller) throws IOException {
        String path = range.getPath();
        boolean isResult = !range.getResultSecret().isEmpty() && ResultPaths.isPart(path, range.getResultSecret());
        boolean isVersion = VERSION.matcher(path).matches();
        if (!(isVersion || isResult || TABLE.matcher(path).matches())
                || range.getOffset() < 0
                || range.getLength() < 0) {
            throw StorageException.permanent(
                    path + " is not a file of a data set, so workers do not read it for clients.");
        }
        if (!isResult) {
            caller.checkFileOfDataSet(path);
        }
        int length = Math.min(MAX_READ_BYTES, range.getLength());
        if (Storages.isLocal(path)) {
            try (FileChannel file = UntrustedFiles.open(Storages.localPath(path))) {
                return Optional.of(Channels.newInputStream(file.position(range.getOffset()))
                        .readNBytes(length));
            } catch (NoSuchFileException e) {
                return Optional.empty();
            }
        }
        if (isVersion) {
            return Storages.byPath().metadata(path).read(path).map(all -> {
                int from = (int) Math.min(all.length, range.getOffset());
                return Arrays.copyOfRange(all, from, from + Math.min(length, all.length - from));
            });
        }
        return Optional.of(readTable(path, range.getOffset(), length));
    }

    private static byte[] readTable(String path, long offset, int length) throws StorageException {
        try (ReadableFile file = Storages.byPath().open(path)) {
            file.expect(offset, offset + length);
            byte[] bytes = new byte[length];
            return Arrays.copyOf(bytes, file.readFully(offset, bytes, 0, length));
        }
    }

    /** Lists a directory. On a local file system, returns only the names of versions and data sets. */
    private static List<String> list(String directory, QueryRights caller) throws IOException {
        caller.checkListing(directory);
        List<String> names = Storages.byPath().metadata(directory).names(directory);
        if (Storages.isLocal(directory)) {
            Path parent = Storages.localPath(directory);
            names = names.stream()
                    .filter(name -> name.matches(VERSION_NAME) || Files.isDirectory(parent.resolve(name + "/versions")))
                    .toList();
        }
        if (names.stream().mapToLong(String::length).sum() > MAX_NAME_BYTES) {
            throw StorageException.permanent(directory
                    + " has too many entries to list through the cluster: run the command on a host that mounts it.");
        }
        return names;
    }
}
