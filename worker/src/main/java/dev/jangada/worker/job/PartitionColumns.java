package dev.jangada.worker.job;

import dev.jangada.api.Text;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.common.type.TableComparison;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.ColumnCheck;
import dev.jangada.storage.table.TableSamples;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Compares the columns that a job has written with those of a file that stays in its table. Thread-safe. */
record PartitionColumns(OutputArea area, Manifest committed) implements ColumnCheck {

    @Override
    public Optional<String> conflict(String table, Existing file) throws StorageException {
        TableComparison comparison = ServiceLoader.load(
                        TableComparison.class, getClass().getClassLoader())
                .findFirst()
                .orElseThrow(() -> StorageException.permanent("Cannot compare the job's columns with " + file.path()
                        + ": add jangada-tables to the class path of the program that runs the cluster."));
        byte[] sample = TableSamples.read(area, committed.parts(), table);
        List<String> types = committed.tables().stream()
                .filter(each -> each.name().equals(table))
                .flatMap(each -> each.types().stream())
                .toList();
        Storage inMemory = new InMemoryStorage().with(file.path(), sample);
        try (StorageRange existing = open(Storages.byPath(), file.path(), file.bytes());
                StorageRange added = open(inMemory, file.path(), sample.length)) {
            return comparison.conflict(typed(existing, file.types()), typed(added, types));
        } catch (StorageException e) {
            throw e;
        } catch (IOException | TaskException e) {
            throw StorageException.permanent(
                    "Cannot compare the job's columns with " + file.path() + ": " + e.getMessage(), e);
        }
    }

    private static StorageRange open(Storage storage, String path, long bytes) throws StorageException {
        return new StorageRange(new FileRange(path, path, 0, bytes, 0, 0), storage.open(path), () -> {});
    }

    private static TableComparison.TableFile typed(StorageRange file, List<String> entries)
            throws IOException, TaskException {
        file.prepare(Text.lines(), 1);
        RecordedTypes types = new RecordedTypes();
        types.addAll(entries);
        return new TableComparison.TableFile(file, types);
    }
}
