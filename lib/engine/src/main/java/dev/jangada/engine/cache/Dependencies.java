package dev.jangada.engine.cache;

import dev.jangada.common.CacheReport.Miss;
import dev.jangada.engine.cache.ChainCache.Lookup;
import dev.jangada.engine.source.UnitSource;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.UnitScope;
import dev.jangada.planner.graph.UnitScope.Dependency;
import dev.jangada.planner.graph.UnitScope.Kind;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.transform.TypeSignature;
import dev.jangada.storage.fs.FileStamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the present state of what a unit has read beyond its input. Owned by one thread. */
final class Dependencies {
    private final JobGraph graph;
    private final PlanCursor cursor;
    private final String lines;

    /** Empty in a forecast, which assumes that the broadcast variables are unchanged. */
    private final Optional<TaskEnvironment> environment;

    private final Map<Dependency, Boolean> checked = new HashMap<>();

    Dependencies(JobGraph graph, PlanCursor cursor, String lines, Optional<TaskEnvironment> environment) {
        this.graph = graph;
        this.cursor = cursor;
        this.lines = OperatorCode.digest(lines);
        this.environment = environment;
    }

    /** Returns all that the unit of a scope has read. A task reads a broadcast variable once for all its units. */
    List<Dependency> of(UnitScope scope) throws IOException, TaskException {
        Set<Dependency> all = new LinkedHashSet<>();
        for (Dependency each : scope.dependencies()) {
            all.add(each.kind() == Kind.LINES ? new Dependency(Kind.LINES, "", lines) : each);
        }
        List<BroadcastValue<?>> variables = variables();
        for (int i = 0; i < variables.size(); i++) {
            if (variables.get(i).wasRead()) {
                all.add(new Dependency(Kind.BROADCAST, Integer.toString(i), broadcastState(i)));
            }
        }
        return List.copyOf(all);
    }

    /** A script keeps only remembered results there, but a Java function can keep anything. */
    boolean hasUsedStore() {
        return graph.traits().statedCode().isEmpty()
                && graph.broadcastValues().stream()
                        .anyMatch(value -> value instanceof BroadcastValue.JobStore && value.wasRead());
    }

    private List<BroadcastValue<?>> variables() {
        return graph.broadcastValues().stream()
                .filter(value -> graph.storedValue(value, cursor).isPresent())
                .toList();
    }

    /** The number of variables is part of the state, because a new one can take the place of another. */
    private String broadcastState(int index) throws IOException, TaskException {
        List<BroadcastValue<?>> variables = variables();
        if (index >= variables.size()) {
            return "";
        }
        SourceKind.StepResult result =
                graph.storedValue(variables.get(index), cursor).orElseThrow();
        TaskEnvironment task = environment.orElseThrow();
        String records = task.steps()
                .cache()
                .get(List.of("digest", result.step()), String.class, () -> UnitSource.digest(result, task));
        return OperatorCode.digest(
                variables.size() + " " + TypeSignature.of(result.types().valueType())
                        + result.types().keyType().map(TypeSignature::of) + records);
    }

    /** Returns the miss for the first of some dependencies that has changed. */
    Optional<Lookup> firstChanged(List<Dependency> dependencies) throws IOException, TaskException {
        for (Dependency each : dependencies) {
            if (!checked.containsKey(each)) {
                checked.put(each, holds(each));
            }
            if (!checked.getOrDefault(each, false)) {
                return Optional.of(missFor(each));
            }
        }
        return Optional.empty();
    }

    private static Lookup missFor(Dependency changed) {
        String name = changed.name();
        return switch (changed.kind()) {
            case FILE -> Lookup.missed(Miss.DEPENDENCY, "the file " + name + ", which the code reads");
            case LIBRARY -> Lookup.missed(Miss.DEPENDENCY, "the library " + name.replaceAll(".*/|\\.\\w+-info$", ""));
            case BROADCAST -> Lookup.missed(Miss.BROADCAST, "");
            case LINES -> Lookup.missed(Miss.DEPENDENCY, "the line of a reader, which its rejects name");
        };
    }

    private boolean holds(Dependency dependency) throws IOException, TaskException {
        return switch (dependency.kind()) {
            case FILE, LIBRARY -> holdsOnDisk(dependency);
            case BROADCAST ->
                environment.isEmpty()
                        || broadcastState(Integer.parseInt(dependency.name())).equals(dependency.state());
            case LINES -> lines.equals(dependency.state());
        };
    }

    private static boolean holdsOnDisk(Dependency dependency) {
        try {
            Path path = Path.of(dependency.name());
            return dependency.kind() == Kind.LIBRARY
                    ? isInstalled(path, dependency.state())
                    : FileStamp.of(path).equals(dependency.state());
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    private static boolean isInstalled(Path library, String state) throws IOException {
        return state.isEmpty()
                ? Files.exists(library)
                : OperatorCode.digest(Files.readString(library.resolve("RECORD")))
                        .equals(state);
    }
}
