package dev.jangada.storage.local;

import dev.jangada.storage.ChangePlan;
import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableStaging;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.RegularFiles;
import dev.jangada.storage.support.DistinctFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The staging directory of a job that changes a table on a file system. It is that of an ordinary output, so it is next
 * to the table, where no reader of the table finds it. Thread-safe.
 */
final class LocalTableStaging implements TableStaging {
    private final LocalTable table;
    private final OutputLayout layout;
    private final LocalOutputArea area;

    LocalTableStaging(LocalTable table, OutputLayout layout) {
        this.table = table;
        this.layout = layout;
        this.area = new LocalOutputArea(layout, PublishStep::passed);
    }

    @Override
    public OutputArea area() {
        return area;
    }

    private OutputLayout located() throws IOException {
        return layout.locate().orElse(layout);
    }

    @Override
    public void prepare(byte[] intent) throws StorageException {
        area.prepareTable(intent);
    }

    @Override
    public Optional<byte[]> intent() throws StorageException {
        return table.translating("read the staging directory of", () -> {
            try {
                Path intent = located().staging().intent();
                Mounts.refresh(intent);
                return Optional.of(RegularFiles.read(intent));
            } catch (NoSuchFileException e) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void close() throws StorageException {
        table.translating("change the staging directory of", () -> {
            StagingLayout staging = located().staging();
            try {
                Files.delete(staging.intent());
                DurableFiles.syncDirectory(staging.directory());
            } catch (NoSuchFileException e) {
                // Another process has closed or discarded it.
            }
            return staging;
        });
    }

    @Override
    public List<PartSummary> files(Manifest committed) throws StorageException {
        return table.translating(
                "publish to",
                () -> committedFiles(located(), committed).stream()
                        .map(CommittedFile::part)
                        .toList());
    }

    private static List<CommittedFile> committedFiles(OutputLayout layout, Manifest committed) throws IOException {
        Mounts.refresh(layout.staging().attempts().resolve(OutputArea.MANIFEST));
        return CommittedFile.of(layout, committed, new DistinctFiles(layout.displayAs()));
    }

    @Override
    public void store(String id, ChangePlan plan, Manifest committed) throws StorageException {
        table.translating("publish to", () -> {
            OutputLayout located = located();
            StagingLayout staging = located.staging();
            try {
                if (!LocalPaths.isDirectory(staging.ready())) {
                    assemble(located, plan.added(), committed);
                }
            } catch (IOException e) {
                if (!LocalPaths.isDirectory(staging.ready())) { // Otherwise another publisher was faster.
                    throw e;
                }
            }
            new PartitionSwaps(table, staging, id).store(plan);
            return id;
        });
    }

    /** The last rename keeps a delayed publisher from making again a directory that has gone to the table. */
    private static void assemble(OutputLayout layout, List<Output> partitions, Manifest committed) throws IOException {
        List<CommittedFile> files = committedFiles(layout, committed);
        files.removeIf(file -> file.part().records() == 0);
        new Assembly(layout, PublishStep::passed).partitions(files, partitions);
        DurableFiles.renameAndSync(layout.staging().complete(), layout.staging().ready());
    }

    @Override
    public List<String> plans() throws StorageException {
        return table.translating("read the staging directory of", () -> {
            try {
                Path plans = located().staging().plans();
                Mounts.refresh(plans.resolve(OutputArea.MANIFEST));
                return LocalPaths.children(plans).stream()
                        .map(plan -> plan.getFileName().toString())
                        .toList();
            } catch (NoSuchFileException e) {
                return List.of();
            }
        });
    }

    @Override
    public boolean apply(String id) throws StorageException {
        return table.translating(
                "change", () -> new PartitionSwaps(table, located().staging(), PartNames.check(id)).apply());
    }

    @Override
    public void discard() throws StorageException {
        table.translating("remove the staging directory of", () -> {
            area.discard();
            return area;
        });
    }
}
