package dev.jangada.storage.hadoop;

import dev.jangada.storage.Ancestor;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.routing.Storages;
import java.util.List;
import java.util.Locale;

/**
 * Storage backed by a Hadoop installation. It reads any Hadoop file system. It writes only to HDFS, because publishing
 * requires atomic renames.
 */
final class HadoopStorage implements Storage {

    static final String HDFS = "hdfs";

    private final Storage files;

    HadoopStorage(PathResolver paths) {
        this.files = Storages.of(paths);
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        return files.list(pattern, displayAs);
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        return files.open(path);
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        if (!isHdfs(outputPath)) {
            throw StorageException.permanent("Cannot write " + outputPath
                    + ": hdfs: is the only Hadoop file system that can publish atomically; write there, or to a path that all"
                    + " workers share.");
        }
        return files.output(outputPath, job);
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException {
        this.files.checkDisjoint(inputs, files, output);
    }

    @Override
    public OutputVerification verify(String output) throws StorageException {
        return files.verify(output);
    }

    @Override
    public MetadataStore metadata(String place) throws StorageException {
        return isHdfs(place) ? files.metadata(place) : Storage.super.metadata(place);
    }

    @Override
    public List<Ancestor> ancestors(String path) throws StorageException {
        return files.ancestors(path);
    }

    private static boolean isHdfs(String path) {
        return path.toLowerCase(Locale.ROOT).startsWith(HDFS + ":");
    }
}
