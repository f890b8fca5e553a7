package dev.jangada.planner;

import dev.jangada.common.Checksums;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.hash.JobHashes;
import dev.jangada.usercode.hash.JobHashes.Doubts;
import dev.jangada.usercode.loader.UserClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The hashes of the code of a job. Operators are numbered as in {@link dev.jangada.planner.physical.StepOperators}.
 * Immutable, and valid for every graph that the same definition builds from the same arguments.
 *
 * <p>An operator behaves as before if its own hash and the job's settings are unchanged. {@link JobHashes} decides
 * what belongs to which in a Java job.
 *
 * @param settings a hash of each thing that can affect every operator
 * @param files the hashes of the classes and resources that {@link Setting#SETUP} covers, by subjects that name them
 * @param doubt why the shared code may depend on something that no hash covers, as a clause
 */
public record OperatorCode(
        Map<Setting, String> settings,
        Map<String, String> files,
        List<JobHashes.Result> operators,
        Optional<String> doubt) {
    /** What can affect every operator. */
    public enum Setting {
        SETUP("the code that all operators share"),
        ARGUMENTS("an option or argument"),
        SHIPPED_FILES("a shipped file"),
        COMMAND_FILES("a file that a command names"),
        ENVIRONMENT("the environment");

        private final String subject;

        Setting(String subject) {
            this.subject = subject;
        }

        /** Returns the subject of a sentence about this setting. */
        public String subject() {
            return subject;
        }
    }

    /**
     * Hashes the code of a graph: what its definition {@linkplain StatedCode states}, or else what is in its jars.
     */
    public static OperatorCode of(JobGraph graph, Class<?> definition, SortedMap<String, String> arguments) {
        List<CallSite> sites = graph.callSites();
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        SortedMap<String, String> general = new TreeMap<>(arguments);
        List<JobHashes.Result> operators;
        Map<String, String> files = Map.of();
        Optional<String> doubt = Optional.empty();
        if (graph.traits().statedCode().isPresent()) {
            operators = sites.stream()
                    .map(CallSite::code)
                    .map(code -> new JobHashes.Result(
                            digest(code),
                            digest(code),
                            graph.traits().statedCode().get().filesOf(code),
                            Optional.empty()))
                    .toList();
            settings.put(Setting.SETUP, digest(loopConditions(graph)));
            general.keySet().removeIf(graph.traits().statedCode().get()::covers);
        } else if (definition.getClassLoader() instanceof UserClassLoader) {
            Doubts doubts = graph.nodeTable().cached().isEmpty() ? Doubts.NONE : Doubts.ALL;
            JobHashes.OfJob job = JobHashes.of(definition, sites, feeders(graph), arguments, doubts);
            files = job.files();
            settings.put(Setting.SETUP, digest(files.toString()));
            doubt = job.doubt();
            operators = job.operators();
            general = job.arguments();
        } else {
            // Without their code, only their places tell two operators apart.
            operators = IntStream.range(0, sites.size())
                    .mapToObj(i -> JobHashes.Result.of(i + " "
                            + sites.get(i).instruction().map(at -> at.type().getName() + at.method())))
                    .toList();
            settings.put(Setting.SETUP, digest(definition.getName().replaceFirst("\\$\\$Lambda.*", "")));
            doubt = Optional.of("runs from this program's class path, whose code cannot be compared");
        }
        settings.put(
                Setting.ARGUMENTS,
                digest(general.entrySet().stream()
                        .flatMap(argument -> Stream.of(argument.getKey(), argument.getValue()))
                        .map(text -> text.length() + " " + text)
                        .collect(Collectors.joining())));
        return new OperatorCode(settings, files, operators, doubt);
    }

    /** Returns, for each operator, its inputs and the sources of the broadcast variables that it can read. */
    private static List<List<Integer>> feeders(JobGraph graph) {
        List<List<Node>> inputs = new ArrayList<>();
        graph.nodes().forEach(node -> inputs.add(new ArrayList<>(node.inputs())));
        graph.sinks().forEach(sink -> inputs.add(new ArrayList<>(List.of(sink.input()))));
        for (BroadcastValue<?> value : graph.broadcastValues()) {
            for (List<Node> later : inputs.subList(value.definedBefore(), inputs.size())) {
                value.source().ifPresent(later::add);
            }
        }
        return inputs.stream()
                .map(nodes -> nodes.stream().map(graph::number).toList())
                .toList();
    }

    /** Finds the code of a Java job that may read files by itself. Only the doubts of the result are of use. */
    public static Optional<JobHashes.OfJob> fileReaders(JobGraph graph, Class<?> definition) {
        return graph.traits().statedCode().isEmpty() && definition.getClassLoader() instanceof UserClassLoader
                ? Optional.of(
                        JobHashes.of(definition, graph.callSites(), feeders(graph), new TreeMap<>(), Doubts.FILES))
                : Optional.empty();
    }

    /** As in Java, all operators share the conditions of loops. */
    private static String loopConditions(JobGraph graph) {
        StringBuilder conditions = new StringBuilder();
        for (Node node : graph.nodes()) {
            if (node instanceof Node.Loop loop) {
                loop.conditions().forEach(end -> conditions.append(end.code()));
            }
        }
        return conditions.toString();
    }

    /** Returns a copy with a setting that only the job's request shows. */
    public OperatorCode with(Setting setting, String value) {
        Map<Setting, String> all = new EnumMap<>(settings);
        all.put(setting, digest(value));
        return new OperatorCode(all, files, operators, doubt);
    }

    /** Returns the hash of a setting, or an empty string if the job has none. */
    public String of(Setting setting) {
        return settings.getOrDefault(setting, "");
    }

    /** Returns the SHA-256 of a text, in hexadecimal. */
    public static String digest(String text) {
        return HexFormat.of().formatHex(Checksums.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
