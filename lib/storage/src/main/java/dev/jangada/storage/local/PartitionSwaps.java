package dev.jangada.storage.local;

import dev.jangada.storage.ChangePlan;
import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles.StoredFile;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.RegularFiles;
import dev.jangada.storage.support.JsonFile;
import dev.jangada.storage.support.ManifestDirectory;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.table.TablePaths;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Stores and carries out one {@link ChangePlan} on a file system. Owned by one thread, but other processes may carry
 * out the same plan at the same time.
 *
 * <p>Every step is a rename to or from the staging directory, so none can follow its deletion. An old directory is
 * moved to a name that stays taken, even if there was nothing to move. A new directory therefore cannot be moved away.
 */
final class PartitionSwaps {
    private static final JsonFile<Steps> FILE =
            new JsonFile<>(Steps.class, JsonFile.Style.CHECKSUMMED, "write the job's partitions again");

    /** Another publisher can delete an empty parent just after this one has made it. */
    private static final int MAX_TRIES = 5;

    private final LocalTable table;
    private final StagingLayout staging;
    private final Path plan;

    /** The directories of the manifests to put in place, the files to remove, and the directories to replace. */
    private record Steps(List<String> manifests, List<String> strays, List<Step> swaps) {}

    private record Step(String directory, List<StoredFile> old, boolean isFilled) {}

    PartitionSwaps(LocalTable table, StagingLayout staging, String id) {
        this.table = table;
        this.staging = staging;
        this.plan = staging.plans().resolve(id);
    }

    void store(ChangePlan change) throws IOException {
        for (ChangePlan.Swap swap : change.swaps()) {
            checkMovable(swap.directory());
        }
        Files.createDirectory(plan);
        List<Output> outputs = Stream.concat(change.top().stream(), change.shortened().stream())
                .toList();
        for (int i = 0; i < outputs.size(); i++) {
            ManifestDirectory.write(
                    plan.resolve("manifest-" + i),
                    ManifestJson.encode(outputs.get(i).manifest()));
        }
        if (!change.top().isEmpty()) {
            DurableFiles.touch(plan.resolve(OutputArea.SUCCESS));
        }
        Steps steps = new Steps(
                outputs.stream().map(Output::directory).toList(),
                change.strays().stream().map(StoredFile::name).toList(),
                change.swaps().stream()
                        .map(swap -> new Step(
                                swap.directory(), swap.old(), !swap.added().isEmpty()))
                        .toList());
        DurableFiles.writeNew(plan.resolve("steps"), FILE.encode(steps));
        DurableFiles.syncDirectory(plan);
        DurableFiles.syncDirectory(staging.plans());
    }

    /** A rename that fails after the commit would block the table. */
    private void checkMovable(String directory) throws IOException {
        for (String name : Stream.concat(Stream.of(directory), TablePaths.above(directory).stream())
                .toList()) {
            Path path = table.resolve(name);
            if (path.getFileSystem() == FileSystems.getDefault()
                    && LocalPaths.present(path)
                    && !(Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && Files.isWritable(path))) {
                throw StorageException.permanent("Cannot change the table " + table.root() + ": " + path
                        + " is a link, a file, or a directory in which the worker's user may not write.");
            }
        }
    }

    /** Returns false if the plan is not there. */
    boolean apply() throws IOException {
        Path file = plan.resolve("steps");
        if (!LocalPaths.present(file)) {
            return false;
        }
        Mounts.checkPublishable(table.root(), "the table " + table.root());
        Steps steps = FILE.decode(RegularFiles.read(file), file.toString());
        Set<String> changed = new TreeSet<>(steps.manifests());
        for (int i = 0; i < steps.manifests().size(); i++) {
            Path target = inTable(PartNames.file(steps.manifests().get(i), OutputArea.MANIFEST));
            Path replacement = plan.resolve("manifest-" + i);
            if (LocalPaths.present(replacement)) {
                moveAside(target, plan.resolve("old-manifest-" + i));
                DurableFiles.renameIfPresent(replacement, target);
            }
        }
        DurableFiles.renameIfPresent(plan.resolve(OutputArea.SUCCESS), inTable(OutputArea.SUCCESS));
        for (int i = 0; i < steps.strays().size(); i++) {
            moveAside(inTable(steps.strays().get(i)), plan.resolve("stray-" + i));
        }
        for (int i = 0; i < steps.swaps().size(); i++) {
            swap(steps.swaps().get(i), plan.resolve("old-" + i));
            changed.addAll(TablePaths.above(steps.swaps().get(i).directory()));
        }
        for (String directory : changed) {
            try {
                DurableFiles.syncDirectory(table.resolve(directory));
            } catch (NoSuchFileException e) {
                // Its last partition was removed.
            }
        }
        return true;
    }

    /** Any user who may write next to the table can write a plan, so its names must stay inside the table. */
    private Path inTable(String name) throws StorageException {
        if (Stream.of(name.split("/", -1))
                .anyMatch(level -> Set.of("", ".", "..").contains(level))) {
            throw FILE.damaged(plan.toString(), "it names " + name, null);
        }
        return table.resolve(name);
    }

    private void swap(Step step, Path aside) throws IOException {
        Path target = inTable(step.directory());
        Path ready = LocalPaths.child(staging.ready(), step.directory());
        if (step.isFilled() && !LocalPaths.present(ready)) {
            return;
        }
        try {
            if (!LocalPaths.present(aside)) {
                checkNoStranger(step);
                Assembly.keepPermissions(target, ready);
            }
        } catch (IOException e) {
            if (!LocalPaths.present(aside)) { // Otherwise the files are those of the job itself.
                throw e;
            }
        }
        moveAside(target, aside);
        if (step.isFilled()) {
            place(ready, target);
        } else {
            deleteEmptyParents(step.directory());
        }
    }

    /** A file that someone has added since the plan must not be deleted. An ordinary job may have published, too. */
    private void checkNoStranger(Step step) throws StorageException {
        Set<StoredFile> old = Set.copyOf(step.old());
        List<String> others = new ArrayList<>();
        table.visit(step.directory(), any -> true, file -> old.contains(file) || others.add(file.name()));
        if (!others.isEmpty() && !others.contains(step.directory() + "/" + OutputArea.MANIFEST)) {
            throw StorageException.permanent("Cannot finish the change of the table " + table.root() + ": "
                    + others.get(0) + " was added or changed after a job had begun to replace " + step.directory()
                    + "; move that file away, and run a job that reads or writes the table.");
        }
    }

    /** Afterwards no rename of a directory can replace {@code aside}: it is a file, or a directory with a file. */
    private static void moveAside(Path old, Path aside) throws IOException {
        try {
            if (!LocalPaths.present(aside)) {
                DurableFiles.rename(old, aside);
            }
        } catch (IOException e) {
            if (LocalPaths.present(old) && !LocalPaths.present(aside)) {
                throw e;
            }
        }
        if (!LocalPaths.present(aside)) {
            DurableFiles.touch(aside);
        }
        if (LocalPaths.isEmptyDirectory(aside)) {
            DurableFiles.touch(aside.resolve("taken"));
        }
    }

    private static void place(Path ready, Path target) throws IOException {
        for (int tries = 1; LocalPaths.present(ready); tries++) {
            try {
                DurableFiles.createDirectories(Objects.requireNonNull(target.getParent()));
                DurableFiles.rename(ready, target);
            } catch (IOException e) {
                if (tries == MAX_TRIES && LocalPaths.present(ready)) {
                    throw e;
                }
            }
        }
    }

    private void deleteEmptyParents(String directory) throws IOException {
        for (String parent : TablePaths.above(directory)) {
            try {
                if (!parent.isEmpty()) {
                    Files.deleteIfExists(table.resolve(parent));
                }
            } catch (DirectoryNotEmptyException e) {
                return;
            }
        }
    }
}
