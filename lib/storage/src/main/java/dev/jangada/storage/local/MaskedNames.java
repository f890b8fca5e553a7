package dev.jangada.storage.local;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Hides parts from programs that select files by their extension, at any depth and also in hidden directories. The
 * masked name of {@code part-r-00000.csv.gz} is {@code part-r-00000~csv~gz}. Any number of processes may mask or unmask
 * one directory, and may repeat that after a crash.
 */
final class MaskedNames {

    private MaskedNames() {}

    /** Returns the masked form of a part's name, which may follow the path of a named output. */
    static String of(String name) {
        int start = name.lastIndexOf('/') + 1;
        return name.substring(0, start) + name.substring(start).replace('.', '~');
    }

    /** Returns the parts of the output in a directory, or none if it has no manifest. */
    static List<PartSummary> parts(Path output) throws IOException {
        try {
            Manifest manifest = ManifestJson.read(output.resolve(OutputArea.MANIFEST));
            return manifest.parts();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** Masks the parts in a directory. Returns false if none has an extension. */
    static boolean mask(Path directory, List<PartSummary> parts) throws IOException {
        List<String> names = withExtension(parts);
        if (!names.isEmpty()) {
            DurableFiles.syncParent(directory); // Its name tells that it must be unmasked.
        }
        ParallelFiles.each(directory, names, name -> rename(directory, name, of(name)));
        return !names.isEmpty();
    }

    /** Gives the parts in a directory their own names, durably. Returns false if none has an extension. */
    static boolean unmask(Path directory, List<PartSummary> parts) throws IOException {
        List<String> names = withExtension(parts);
        ParallelFiles.each(directory, names, name -> rename(directory, of(name), name));
        List<String> outputs = names.stream().map(PartNames::output).distinct().toList();
        ParallelFiles.each(directory, outputs, output -> {
            DurableFiles.syncDirectory(output.isEmpty() ? directory : LocalPaths.child(directory, output));
        });
        return !names.isEmpty();
    }

    private static List<String> withExtension(List<PartSummary> parts) {
        return parts.stream()
                .map(PartSummary::name)
                .filter(name -> !of(name).equals(name))
                .toList();
    }

    private static void rename(Path directory, String from, String to) throws IOException {
        Path source = LocalPaths.child(directory, from);
        Mounts.refresh(source); // The cached name of the directory may lead to an output that has been restored.
        DurableFiles.renameIfPresent(source, LocalPaths.child(directory, to));
    }
}
