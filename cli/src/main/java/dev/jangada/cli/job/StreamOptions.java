package dev.jangada.cli.job;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.client.Job;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.pipe.ShippedFiles;
import dev.jangada.scripts.streaming.BuiltInReducers;
import dev.jangada.scripts.streaming.StreamingJob;
import dev.jangada.scripts.streaming.StreamingOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code stream} and {@code plan} that describe a streaming job. */
final class StreamOptions {
    /** A larger shipped file is taken for data, which refers to no other file. */
    private static final long MAX_SCRIPT_BYTES = 16 << 20;

    @Option(names = "--mapper", paramLabel = "CMD", description = "the command that maps the input lines")
    private @Nullable String mapper;

    @Option(
            names = "--reducer",
            paramLabel = "CMD",
            description = "the command that reduces the sorted lines, or sum, min, max, count or aggregate")
    private @Nullable String reducer;

    @Option(
            names = "--combiner",
            paramLabel = "CMD",
            description = "a command that combines a mapper's lines before the shuffle")
    private @Nullable String combiner;

    @Option(
            names = "--key-fields",
            paramLabel = "N",
            description = "number of fields in the key of a mapper's line (default: 1)")
    private @Nullable Integer keyFields;

    @Option(
            names = "--separator",
            paramLabel = "CHAR",
            description = "the separator of a mapper's fields (default: tab)")
    private @Nullable String separator;

    @Option(
            names = "--partition-fields",
            paramLabel = "N",
            description = "number of key fields that choose the reducer (default: all)")
    private @Nullable Integer partitionFields;

    @Option(names = "--sort", paramLabel = "KEYS", description = "the order of the key fields, such as '-k1,1 -k2,2nr'")
    private @Nullable String sort;

    @Option(
            names = "--ok-exit",
            paramLabel = "CODE",
            split = ",",
            description = "an exit code besides 0 that means success, such as 1 for grep")
    private List<Integer> exitCodes = new ArrayList<>();

    @Option(names = "--partial-input", description = "let a command exit before it has read all input, as head does")
    private boolean allowsPartialInput;

    @Option(
            names = "--rows-as-json",
            description = "pass the rows of CSV files to the mapper as JSON, as those of Parquet and Avro")
    private boolean readsJsonRows;

    @Option(
            names = "--named-outputs",
            description = "take the first field of each output line as the name of its subdirectory")
    private boolean hasNamedOutputs;

    @Option(
            names = "--non-deterministic",
            description = "declare that the mapper may print other lines when it runs again")
    private boolean isNonDeterministic;

    /** Returns whether there is a mapper or a reducer. */
    boolean definesJob() {
        return mapper != null || reducer != null;
    }

    List<String> commands() {
        return Stream.of(mapper, combiner, reducer).filter(Objects::nonNull).toList();
    }

    /** Adds hashes of the shipped files to a job. */
    Job withHashes(Job job) {
        try {
            Map<String, Path> all = JobSettings.of(job).files();
            Map<String, Path> shared = filesOfMaps(all);
            Job hashed = job.arg(StreamingOptions.PREFIX + "files", hash(shared));
            return shared.equals(all) ? hashed : hashed.arg(StreamingOptions.PREFIX + "all-files", hash(all));
        } catch (IOException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Leaves out each file that the reducer names, unless a command or a file of the map tasks mentions it. An import
     * mentions it without its extension.
     */
    private Map<String, Path> filesOfMaps(Map<String, Path> all) throws IOException {
        String commands = mapper + " " + combiner;
        Map<String, Path> shared = new TreeMap<>(all);
        shared.keySet().removeIf(file -> names(reducer, file) && !commands.contains("*"));
        for (int before = -1; before < shared.size(); ) {
            before = shared.size();
            for (Map.Entry<String, Path> file : all.entrySet()) {
                String stem = Pattern.quote(file.getKey().replaceFirst("(?<=.)\\.\\w+$", ""));
                Pattern word = Pattern.compile("(?<!\\w)" + stem + "(?!\\w)");
                if (!shared.containsKey(file.getKey())
                        && (word.matcher(commands).find() || mention(shared.values(), word))) {
                    shared.put(file.getKey(), file.getValue());
                }
            }
        }
        return shared;
    }

    /** Returns whether some files or directories have a word outside their comment lines. */
    private static boolean mention(Collection<Path> shipped, Pattern word) throws IOException {
        for (Path root : shipped) {
            try (Stream<Path> tree = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : tree.filter(Files::isRegularFile).toList()) {
                    if (Files.size(file) <= MAX_SCRIPT_BYTES
                            && Files.readString(file, StandardCharsets.ISO_8859_1)
                                    .lines()
                                    .anyMatch(line -> !line.stripLeading().startsWith("# ")
                                            && word.matcher(line).find())) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static String hash(Map<String, Path> files) throws IOException {
        return UUID.nameUUIDFromBytes(ShippedFiles.pack(files)).toString();
    }

    private static boolean names(@Nullable String command, String file) {
        return command != null && List.of(command.split("[^\\w.-]+", -1)).contains(file);
    }

    /** Refuses any of these options, for a job of another kind. */
    void requireNone() {
        arguments().keySet().stream().findFirst().ifPresent(name -> {
            throw CommandException.usage("--" + name.replaceFirst("\\.[0-9]+$", "")
                    + " is for a streaming job: add --mapper CMD, or remove it");
        });
    }

    private Map<String, String> arguments() {
        Map<String, @Nullable Object> given = new TreeMap<>();
        given.put("mapper", mapper);
        given.put("reducer", reducer);
        given.put("combiner", combiner);
        given.put("key-fields", keyFields);
        given.put("separator", separator);
        given.put("partition-fields", partitionFields);
        given.put("sort", sort);
        given.put("partial-input", allowsPartialInput);
        given.put("rows-as-json", readsJsonRows);
        given.put("named-outputs", hasNamedOutputs);
        given.put("non-deterministic", isNonDeterministic);
        IntStream.range(0, exitCodes.size()).forEach(i -> given.put("ok-exit." + i, exitCodes.get(i)));
        Map<String, String> arguments = new TreeMap<>();
        given.forEach((name, value) -> {
            if (value != null && !value.equals(false)) {
                arguments.put(name, value.toString());
            }
        });
        return arguments;
    }

    /**
     * Returns a streaming job. As in Hadoop, a reducer command has one task by default, because many scripts rely on
     * seeing all keys.
     */
    Job job(@Nullable Integer reducers, List<String> variables, List<String> secrets) {
        if (!definesJob()) {
            throw CommandException.usage("a streaming job needs a command: add --mapper CMD or --reducer CMD");
        } else if (reducer != null && reducer.matches("[0-9]+")) {
            throw CommandException.usage(
                    "--reducer takes a command: for a number of tasks, use --reduce-tasks " + reducer);
        }
        Map<String, String> arguments = arguments();
        IntStream.range(0, variables.size()).forEach(i -> arguments.put("env." + i, variables.get(i)));
        IntStream.range(0, secrets.size()).forEach(i -> arguments.put("secret." + i, secrets.get(i)));
        Job job = Job.of(StreamingJob.class).named("streaming");
        if (reducers != null && reducers == 0) {
            Stream.of("reducer", "combiner", "key-fields", "separator", "partition-fields", "sort")
                    .filter(arguments::containsKey)
                    .findFirst()
                    .ifPresent(name -> {
                        throw CommandException.usage("--reduce-tasks 0 runs only the mapper: remove --" + name);
                    });
            arguments.put("map-only", "true");
        } else if (reducer == null || !BuiltInReducers.NAMES.contains(reducer)) {
            job = job.reducers(1);
        }
        for (Map.Entry<String, String> argument : arguments.entrySet()) {
            job = job.arg(StreamingOptions.PREFIX + argument.getKey(), argument.getValue());
        }
        return job;
    }
}
