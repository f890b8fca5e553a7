package dev.jangada.storage.table;

import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.Principal;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableFiles.StoredFile;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.storage.table.Manifests.Listed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files below a directory of a table, compared with the manifests at, below and above that directory. A part
 * belongs to the nearest manifest that lists it. Immutable.
 *
 * @param files all files, apart from the log
 * @param partitions the records in each directory that has parts
 * @param publishers the jobs that the manifests at and below the directory name, by their directories
 * @param problem why the files may not be deleted, as a clause that starts with "it" or "its"
 */
public record Inventory(
        List<StoredFile> files,
        Map<String, Long> partitions,
        Map<String, JobIdentity> publishers,
        Optional<String> problem) {

    /** Lists a whole table. */
    public static Inventory of(TableFiles table) throws StorageException {
        return of(table, new Manifests(table), "");
    }

    static Inventory of(TableFiles table, Manifests manifests, String directory) throws StorageException {
        List<StoredFile> files = new ArrayList<>();
        table.visit(directory, any -> true, file -> ChangeLog.holds(file.name()) || files.add(file));
        Map<String, JobIdentity> publishers = new TreeMap<>();
        for (Output output : manifests.among(files)) {
            publishers.put(output.directory(), output.manifest().owner());
        }
        Set<String> known = new HashSet<>(publishers.keySet());
        known.addAll(TablePaths.above(directory));
        Map<String, Long> partitions = new TreeMap<>();
        List<Listed> parts = new ArrayList<>();
        Optional<String> problem = Optional.empty();
        for (StoredFile file : files) {
            Optional<Listed> part = manifests.find(file.name(), known::contains);
            if (part.isPresent() && part.get().part().bytes() == file.bytes()) {
                parts.add(part.get());
                partitions.merge(
                        PartNames.output(file.name()), part.get().part().records(), Long::sum);
            } else if (problem.isEmpty() && !isMarker(file, publishers.keySet())) {
                problem = Optional.of(part.isPresent() ? changed(file.name()) : foreign(file.name(), publishers));
            }
        }
        return new Inventory(files, partitions, publishers, problem.isPresent() ? problem : rewritten(table, parts));
    }

    private static boolean isMarker(StoredFile file, Set<String> outputs) {
        return PartNames.isReserved(TablePaths.lastLevel(file.name()))
                && outputs.contains(PartNames.output(file.name()));
    }

    private static Optional<String> rewritten(TableFiles table, List<Listed> parts) throws StorageException {
        return ParallelRequests.each(
                        parts,
                        ParallelRequests.DEFAULT_PARALLELISM,
                        part -> table.wasRewritten(
                                        part.output().directory(),
                                        part.output().manifest().owner(),
                                        part.part())
                                ? Optional.of(
                                        changed(part.output().name(part.part().name())))
                                : Optional.<String>empty())
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static String changed(String name) {
        return "its " + name + " was changed after the job had written it";
    }

    private static String foreign(String name, Map<String, JobIdentity> publishers) {
        return "it holds " + name
                + (publishers.isEmpty() ? ", which no job wrote" : ", which its manifest does not name");
    }

    /** Throws unless a user may change all outputs among the files. */
    public void checkOwners(TableFiles table, Principal user) throws StorageException {
        for (Map.Entry<String, JobIdentity> output : publishers.entrySet()) {
            user.checkMayChange(
                    "The output " + table.path(output.getKey()),
                    output.getValue().principal().name());
        }
    }
}
