package dev.jangada.worker.job;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.CacheReport.Note;
import dev.jangada.engine.cache.ChainCache;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.source.Unit;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.PlanIdentity.OfChain;
import dev.jangada.planner.PlanIdentity.Part;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JvmDefaults;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.MountNamespace;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The directory in which a job's user keeps the results of {@code cache}. Immutable. */
public final class JobCache {
    /** A planner reads the headers of so many entries, to name what has changed. Each takes two requests in S3. */
    private static final int MAX_LOCAL_UNITS = 2_000;

    private static final int MAX_REMOTE_UNITS = 20;

    /** Each named change is a counter, of which a job can have only a thousand. */
    private static final int MAX_CHANGES = 3;

    private static final int MAX_EXPLAINED_ENTRIES = 40;

    private final JobRequest request;
    private final String directory;

    /** A step with units, at a resolved cursor. */
    public record Step(PlanIdentity identity, PlanCursor cursor, List<Split> splits, Storage storage) {}

    private JobCache(JobRequest request, String directory) {
        this.request = request;
        this.directory = directory;
    }

    /**
     * Returns the cache of a job, if it has one. Each user has a directory in it. The masters authenticate the name,
     * unless they have no certificates. It has no domain, so that a cache outlives its cluster.
     */
    public static Optional<JobCache> of(JobRequest request) {
        String cache = JobRequests.workerOptions(request).getCache();
        String owner = "-" + escaped(request.getSubmitter());
        return cache.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new JobCache(request, cache.replaceFirst("/*$", "/") + CacheFiles.DIRECTORY_MARK + owner));
    }

    /** Keeps different names apart, also on a file system that ignores case. */
    private static String escaped(String name) {
        return name.chars()
                .mapToObj(c ->
                        Character.toString(c).matches("[a-z0-9@._-]") ? Character.toString(c) : "+%04x".formatted(c))
                .collect(Collectors.joining());
    }

    /** Returns the path or URI of the user's directory. */
    public String directory() {
        return directory;
    }

    /**
     * Refuses a job whose cached operators cannot be identified, before it has done any work.
     *
     * @return the counters that name the calls of {@code cache} without an effect
     */
    public SortedMap<String, Long> check(PlanIdentity identity) {
        identity.ofCachedChains().forEach(JobCache::requireIdentified);
        SortedMap<String, Long> notes = new TreeMap<>();
        identity.graph().ignoredCaches().stream()
                .limit(MAX_CHANGES)
                .forEach(call -> notes.put(Note.IGNORED.counter(call.toString()), 1L));
        return notes;
    }

    private static void requireIdentified(OfChain chain) {
        if (chain.doubt().isPresent() && chain.version().isEmpty()) {
            throw new JobDefinitionException("the cache cannot tell when its records are out of date, because "
                    + chain.doubt().get() + ": give it a version, and change that when they are, as in cache(\"1\")"
                    + " in Java or cache(version=\"1\") in Python");
        }
    }

    /** Opens the entries of a branch of the step at a resolved cursor. */
    public ChainCache open(PlanIdentity identity, PlanCursor cursor, int branch, boolean writes)
            throws StorageException {
        OfChain chain = identity.ofChain(cursor.entry(), branch);
        requireIdentified(chain);
        JvmDefaults defaults = JobRequests.workerOptions(request).getDefaults();
        List<Part> parts = new ArrayList<>(chain.parts());
        parts.add(part(
                "the time zone or the locale",
                defaults.getTimeZone() + " " + defaults.getLocale() + " " + defaults.getFormatLocale()));
        parts.add(part(
                "the version of Jangada or of Java",
                JobCache.class.getPackage().getImplementationVersion() + " "
                        + Runtime.version().feature()));
        // In the sandbox, a new directory would be private to the executor. Its worker has created the real one.
        boolean creates = writes && !Boolean.getBoolean(MountNamespace.CONFINED_PROPERTY);
        return new ChainCache(
                Storages.byPath().cache(directory, creates),
                new OfChain(parts, chain.version(), chain.doubt(), chain.lines()));
    }

    private static Part part(String subject, String value) {
        return new Part(subject, OperatorCode.digest(value));
    }

    /** Returns the counters that name what has changed since the last job, and makes a job the last. */
    public SortedMap<String, Long> explain(Step step, String job) throws TaskException {
        if (step.cursor().entry() >= MAX_EXPLAINED_ENTRIES) {
            return new TreeMap<>();
        }
        boolean isLocal = Storages.isLocal(directory);
        SortedMap<String, Long> all = examine(step, Optional.of(job), isLocal ? MAX_LOCAL_UNITS : MAX_REMOTE_UNITS);
        all.keySet().removeIf(name -> !Note.isOne(name)); // The tasks count their own hits.
        return all;
    }

    /** Predicts the counters of a step. It changes nothing. */
    public SortedMap<String, Long> predict(Step step) throws TaskException {
        return examine(step, Optional.empty(), Integer.MAX_VALUE);
    }

    private SortedMap<String, Long> examine(Step step, Optional<String> job, int maxUnits) throws TaskException {
        JobGraph graph = step.identity().graph();
        List<MapBranch> branches = graph.step(step.cursor(), "").branches();
        SortedMap<String, Long> counters = new TreeMap<>();
        try {
            for (int branch = 0; branch < branches.size(); branch++) {
                ChainCache cache = open(step.identity(), step.cursor(), branch, job.isPresent());
                List<String> changes = cache.changesSinceLastJob(place(step, branches, branch), job, spelling());
                changes.stream().limit(MAX_CHANGES).forEach(each -> counters.put(Note.CHANGED.counter(each), 1L));
                cache.predict(units(step, branches, branch, maxUnits), graph, step.cursor(), MAX_CHANGES)
                        .forEach((name, count) -> counters.merge(name, count, Long::sum));
            }
        } catch (IOException e) {
            counters.put(Note.FAILED.counter(String.valueOf(e.getMessage())), 1L);
        }
        counters.keySet()
                .removeAll(counters.keySet().stream()
                        .filter(Note::isOne)
                        .skip(2L * MAX_CHANGES)
                        .toList());
        return counters;
    }

    /** Functions can see the name of a file as the user has written it. */
    private Part spelling() {
        return part(
                "the spelling of the input paths",
                request.getInputsList().stream()
                        .map(InputPath::getDisplayName)
                        .toList()
                        .toString());
    }

    /** Identifies a call of {@code cache} by what an edit leaves as it is: its file, its inputs and its position. */
    private String place(Step step, List<MapBranch> branches, int branch) {
        List<String> inputs = request.getInputsList().stream()
                .filter(input -> branches.get(branch).reads(input.getName()))
                .map(input -> JobRequests.location(input).replace("/./", "/"))
                .toList();
        String line =
                step.identity().graph().step(step.cursor(), "").label().name().line();
        return line.replaceFirst(":[0-9]+$", "") + inputs + step.cursor().entry() + " " + branch;
    }

    private static List<Unit> units(Step step, List<MapBranch> branches, int branch, int maxUnits)
            throws StorageException {
        List<Unit> units = new ArrayList<>();
        for (Split split :
                step.splits().stream().filter(each -> each.source() == branch).toList()) {
            if (branches.get(branch).source() instanceof SourceKind.Generated && units.size() < maxUnits) {
                units.add(Unit.ofTask(split.number()));
            }
            for (int i = 0; i < split.ranges().size() && units.size() < maxUnits; i++) {
                units.add(Unit.of(split.ranges().get(i), step.storage()));
            }
        }
        return units;
    }
}
