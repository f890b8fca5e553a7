package dev.jangada.planner;

import dev.jangada.api.internal.Checksums;
import dev.jangada.planner.check.hash.JobHashes;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.loader.UserClassLoader;
import java.nio.charset.StandardCharsets;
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
 * <p>An operator behaves as before if the following are unchanged:
 *
 * <ul>
 *   <li>Its own code, which computes the arguments of its API call, and everything that these arguments reach.
 *   <li>The job's settings. One of them is the setup code: all that {@code define} and the initializers of its class
 *       do, apart from adding operators. It can affect any operator, for example through a list that a function
 *       captures.
 *   <li>The rest of the jars, if one of these two may reach code or resources that its instructions do not name.
 * </ul>
 *
 * @param settings a hash of each thing that can affect every operator
 * @param doubt why the setup code may depend on something that no hash covers, as a clause
 */
public record OperatorCode(Map<Setting, String> settings, List<JobHashes.Result> operators, Optional<String> doubt) {
    /** What can affect every operator. */
    public enum Setting {
        SETUP("the setup code, such as define or a static initializer, or an argument that it uses,"),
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
        Optional<String> doubt = Optional.empty();
        if (graph.traits().statedCode().isPresent()) {
            operators = sites.stream()
                    .map(site -> JobHashes.Result.of(digest(site.code())))
                    .toList();
            settings.put(Setting.SETUP, digest(loopConditions(graph)));
            general.keySet().removeIf(graph.traits().statedCode().get()::covers);
        } else if (definition.getClassLoader() instanceof UserClassLoader loader) {
            boolean hasCache = !graph.nodeTable().cached().isEmpty();
            JobHashes job = new JobHashes(loader, definition, sites, arguments, hasCache);
            JobHashes.Result setup = job.ofSetup();
            settings.put(Setting.SETUP, setup.whole());
            doubt = setup.doubt();
            operators = job.ofOperators(sites);
            general.clear(); // Each hash covers the arguments that its code reads.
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
        return new OperatorCode(settings, operators, doubt);
    }

    /** As in Java, the end of a loop belongs to the setup code. */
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
        return new OperatorCode(all, operators, doubt);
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
