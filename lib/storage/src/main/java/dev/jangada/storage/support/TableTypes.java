package dev.jangada.storage.support;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.jangada.common.Platform;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Carries the {@link RecordedTypes} of CSV and JSON tables from the attempts that write them, through the manifest, to
 * the listing of a later job. They never enter the state of the masters.
 */
public final class TableTypes {
    private static final Pattern TEXT_PART = Pattern.compile("(^|/)part-[mr]-[0-9]+[^/]*\\.(csv|json)(\\.gz|\\.zst)?$");

    private static final JsonFile<Stored> STORED =
            new JsonFile<>(Stored.class, JsonFile.Style.CHECKSUMMED, "run the job again");

    /** What an attempt leaves in the job's write-once store. */
    private record Stored(List<Manifest.Table> tables) {}

    /** The lengths of the parts of an output, and the types of its tables, by their names. */
    private record Output(Map<String, Long> lengths, Map<String, String> types) {
        static final Output NONE = new Output(Map.of(), Map.of());

        static Output of(Manifest manifest) {
            Output output = new Output(new HashMap<>(), new HashMap<>());
            manifest.parts().forEach(part -> output.lengths.put(part.name(), part.bytes()));
            for (Manifest.Table table : manifest.tables()) {
                RecordedTypes types = new RecordedTypes();
                types.addAll(table.types());
                output.types.put(table.name(), types.text());
            }
            return output;
        }
    }

    private TableTypes() {}

    /** Returns the directory of the table that a directory belongs to, which is above its {@code key=value} levels. */
    public static String tableOf(String directory) {
        String table = directory;
        while (table.lastIndexOf('=') > table.lastIndexOf('/')) {
            table = PartNames.output(table);
        }
        return table;
    }

    private static String storedName(PartSummary part) {
        return "types-" + part.name() + "-" + part.attempt();
    }

    /** Stores the types of the tables in a part. An attempt calls it before it reports the part. */
    public static void store(OutputArea area, PartSummary part, Map<String, RecordedTypes> tables)
            throws StorageException {
        if (!tables.isEmpty()) {
            area.createWriteOnce(storedName(part), STORED.encode(new Stored(listed(tables))));
        }
    }

    /** Returns the union of the types that were stored for the committed parts of a job. */
    public static List<Manifest.Table> collect(OutputArea area, List<PartSummary> parts) throws StorageException {
        Map<String, RecordedTypes> tables = new HashMap<>();
        List<PartSummary> candidates =
                parts.stream().filter(part -> mayHaveText(part.name())).toList();
        ParallelRequests.each(candidates, ParallelRequests.DEFAULT_PARALLELISM, part -> {
            Optional<byte[]> bytes = area.readWriteOnce(storedName(part));
            if (bytes.isPresent()) {
                Stored stored = STORED.decode(bytes.get(), storedName(part));
                synchronized (tables) {
                    stored.tables()
                            .forEach(table -> tables.computeIfAbsent(table.name(), absent -> new RecordedTypes())
                                    .addAll(table.types()));
                }
            }
            return part;
        });
        return listed(tables);
    }

    private static boolean mayHaveText(String part) {
        return PartNames.isList(part)
                ? !PartNames.isTree(part)
                : TEXT_PART.matcher(part).find();
    }

    private static List<Manifest.Table> listed(Map<String, RecordedTypes> tables) {
        return new TreeMap<>(tables)
                .entrySet().stream()
                        .map(each -> new Manifest.Table(
                                each.getKey(), each.getValue().entries()))
                        .toList();
    }

    /**
     * Adds the recorded types to the listed files that a manifest names with their present length. The manifest may be
     * above the input, so a subdirectory, a pattern and a single part have the same types as the whole table.
     */
    public static List<InputFile> attach(Storage storage, List<InputFile> files) throws StorageException {
        Map<String, Output> outputs = new HashMap<>();
        List<InputFile> typed = new ArrayList<>(files.size());
        for (InputFile file : files) {
            boolean isPart =
                    TEXT_PART.matcher(Platform.withSlashes(file.path())).find();
            typed.add(isPart ? file.withTypes(typesOf(file, storage, outputs)) : file);
        }
        return typed;
    }

    /** Searches from the top, so that all partitions of a table share one request. */
    private static String typesOf(InputFile file, Storage storage, Map<String, Output> outputs)
            throws StorageException {
        String path = Platform.withSlashes(file.path());
        int aboveTable = PartNames.output(tableOf(PartNames.output(path))).length();
        for (int slash = aboveTable; slash >= 0; slash = path.indexOf('/', slash + 1)) {
            String directory = path.substring(0, slash);
            Output output = outputs.get(directory);
            if (output == null) {
                boolean isRoot = directory.isEmpty() || directory.endsWith("/");
                output = isRoot
                        ? Output.NONE
                        : storage.manifest(directory).map(Output::of).orElse(Output.NONE);
                outputs.put(directory, output);
            }
            String name = path.substring(slash + 1);
            if (output.lengths().getOrDefault(name, -1L) == file.length()) {
                return output.types().getOrDefault(tableOf(PartNames.output(name)), "");
            }
        }
        return "";
    }

    /** Writes the types of a listed file. Those of the previous file take four bytes. */
    public static void write(String types, String previous, DataOutputStream out) throws IOException {
        if (types.equals(previous)) {
            out.writeInt(-1);
        } else {
            out.writeInt(types.length());
            out.write(types.getBytes(US_ASCII));
        }
    }

    /** Reverses {@link #write}. */
    public static String read(String previous, DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length > RecordedTypes.MAX_TEXT_LENGTH) {
            throw new IOException("the types of a file have " + length + " bytes");
        }
        return length < 0 ? previous : new String(in.readNBytes(length), US_ASCII);
    }
}
