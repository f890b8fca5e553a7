package dev.jangada.storage.table;

import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableFiles.StoredFile;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.storage.table.Manifests.Listed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads an output and compares it with its manifest, and a table with the manifests of its partitions too. */
final class TableVerification {
    private static final int AT_ONCE = 4;

    private TableVerification() {}

    static OutputVerification of(TableFiles table, String displayAs) throws StorageException {
        List<StoredFile> files = new ArrayList<>();
        Manifests manifests = new Manifests(table);
        boolean isOutput = manifests.at("").isPresent();
        table.visit("", name -> isOutput ? !ChangeLog.holds(name) : name.split("/", -1)[0].contains("="), files::add);
        List<Output> outputs = manifests.among(files);
        if (outputs.isEmpty()) {
            throw StorageException.permanent("There is no output of a job at " + displayAs + ": it has no "
                    + OutputArea.MANIFEST + "; name the directory that was given to the job as its output.");
        }
        Set<String> directories = outputs.stream().map(Output::directory).collect(Collectors.toSet());
        List<Listed> parts = outputs.stream()
                .flatMap(output -> output.manifest().parts().stream().map(part -> new Listed(output, part)))
                .filter(listed -> isNearest(listed, directories))
                .toList();
        List<String> damages = new ArrayList<>();
        if (!new ChangeLog(table).list().isSettled()) {
            damages.add("a job has begun to change partitions; the next job that reads or writes the table ends that");
        }
        ParallelRequests.each(
                        parts, AT_ONCE, listed -> table.damage(listed.output().directory(), listed.part()))
                .forEach(damage -> damage.ifPresent(damages::add));
        damages.addAll(strangers(table, files, outputs, parts));
        Set<String> jobs = parts.stream()
                .map(listed -> listed.output().manifest().owner().tag())
                .collect(Collectors.toSet());
        Output first = parts.isEmpty() ? outputs.get(0) : parts.get(0).output();
        return new OutputVerification(
                jobs.size() > 1
                        ? jobs.size() + " jobs"
                        : first.manifest().owner().job(),
                parts.size(),
                parts.stream()
                        .filter(listed -> !Tables.isOfRejects(PartNames.output(name(listed))))
                        .mapToLong(listed -> listed.part().records())
                        .sum(),
                parts.stream().mapToLong(listed -> listed.part().bytes()).sum(),
                damages);
    }

    private static String name(Listed listed) {
        return listed.output().name(listed.part().name());
    }

    /** A partition with a manifest of its own takes the place of what a manifest above it lists there. */
    private static boolean isNearest(Listed listed, Set<String> outputs) {
        return TablePaths.enclosing(name(listed), outputs)
                .equals(Optional.of(listed.output().directory()));
    }

    /** Reports missing success markers, and unlisted visible files, which readers would take for parts. */
    private static List<String> strangers(
            TableFiles table, List<StoredFile> files, List<Output> outputs, List<Listed> parts) {
        Set<String> present = files.stream().map(StoredFile::name).collect(Collectors.toSet());
        Set<String> listed = parts.stream().map(TableVerification::name).collect(Collectors.toSet());
        Set<String> withParts = listed.stream().map(PartNames::output).collect(Collectors.toSet());
        return Stream.concat(
                        outputs.stream()
                                .map(output -> output.name(OutputArea.SUCCESS))
                                .filter(marker -> !present.contains(marker))
                                .map(marker -> "there is no file " + table.path(marker)),
                        files.stream()
                                .map(StoredFile::name)
                                .filter(name -> !listed.contains(name) && isVisible(name, withParts))
                                .map(name -> table.path(name) + " is not in the manifest"))
                .toList();
    }

    /** A hidden directory with parts, such as that of rejected records, is read by its own name. */
    private static boolean isVisible(String file, Set<String> withParts) {
        String levels = withParts.contains(PartNames.output(file)) ? TablePaths.lastLevel(file) : file;
        return Stream.of(levels.split("/")).noneMatch(GlobPattern::hidden);
    }
}
