package dev.jangada.storage.hadoop;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.ForwardingStorage;
import java.util.Locale;

/**
 * Storage backed by a Hadoop installation. It reads any Hadoop file system. It writes only to HDFS, because publishing
 * requires atomic renames.
 */
final class HadoopStorage extends ForwardingStorage {

    static final String HDFS = "hdfs";

    private final Storage files;

    HadoopStorage(PathResolver paths) {
        this.files = Storages.of(paths);
    }

    @Override
    protected Storage storageFor(String path) {
        return files;
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        if (!isHdfs(outputPath)) {
            throw StorageException.permanent("Cannot write " + outputPath
                    + ": hdfs: is the only Hadoop file system that can publish atomically; write there, or to a"
                    + " path that all"
                    + " workers share.");
        }
        return files.output(outputPath, job);
    }

    @Override
    public TableFiles table(String directory) throws StorageException {
        if (!isHdfs(directory)) {
            throw StorageException.permanent(
                    "Cannot change the table " + directory + ": choose one on a file system, in S3 or in HDFS.");
        }
        return files.table(directory);
    }

    @Override
    public MetadataStore metadata(String place) throws StorageException {
        if (!isHdfs(place)) {
            throw StorageException.permanent(
                    "Cannot keep data sets at " + place + ": choose a warehouse on a file system, in S3 or in HDFS.");
        }
        return files.metadata(place);
    }

    private static boolean isHdfs(String path) {
        return path.toLowerCase(Locale.ROOT).startsWith(HDFS + ":");
    }
}
