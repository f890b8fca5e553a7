package dev.jangada.engine.source;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StageContract;
import dev.jangada.planner.physical.StagedStep;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lets a staged operator plan its next stage. Owned by the thread of the planning attempt. */
public final class StagePlanner extends StageSources implements StagePlanning {
    private static final Pattern WILDCARD_WITH_EXTENSION = Pattern.compile("(?<![^/\\\\])\\*[^/]*\\.\\w+$");

    /** An operator that waits for its results to converge would never end a preview. */
    private static final int MAX_PREVIEWED_STAGES = 200;

    private final PlanCursor cursor;
    private final Optional<Size> measured;
    private final SplitRequest request;
    private final Map<String, List<InputFile>> listed = new HashMap<>();

    private StagePlanner(
            Map<Integer, String> steps,
            PlanCursor cursor,
            Optional<Size> measured,
            SplitRequest request,
            TaskEnvironment environment) {
        super(steps, environment);
        this.cursor = cursor;
        this.measured = measured;
        this.request = request;
    }

    /**
     * Returns a resolved cursor with the plan of its stage, if it has one. Before the first step, it checks all later
     * operators too.
     *
     * @param measured the output of the previous step, or empty in a preview
     */
    public static PlanCursor plan(
            JobGraph graph, PlanCursor at, Optional<Size> measured, SplitRequest request, TaskEnvironment environment)
            throws TaskException {
        Optional<StagedStep> step = graph.staged(at);
        StagePlanner checker = new StagePlanner(Map.of(), at, Optional.empty(), request, environment);
        try {
            for (StagedOperator operator : graph.stagedOperators()) {
                if (at.results().isEmpty()
                        && step.filter(first -> first.operator().equals(operator))
                                .isEmpty()) {
                    StageContract.check(operator, checker);
                }
            }
            if (step.isEmpty() || (measured.isEmpty() && at.stages().stage() >= MAX_PREVIEWED_STAGES)) {
                return at;
            }
            StagePlanner planner = new StagePlanner(step.get().steps(), at, measured, request, environment);
            return at.withStages(at.stages()
                    .planned(step.get().contract().plan(at.stages().bytes().toByteArray(), planner)));
        } catch (NoResultException e) {
            if (measured.isPresent()) {
                throw new InputException(
                        "an operator reads a result in check(...), before any step has run: read it in plan(...)");
            }
            return at; // The preview shows one stand-in for the remaining stages.
        } catch (Exception e) {
            throw checker.failure(e);
        }
    }

    /**
     * Asks the operator at a cursor whether it can continue the stages that another one has run up to there.
     *
     * @return empty if it cannot, or if it needs a result that is gone
     */
    public static Optional<StagedOperator.Continuation> resume(
            JobGraph graph, PlanCursor at, SplitRequest request, TaskEnvironment environment) throws TaskException {
        StagePlanner planner = new StagePlanner(Map.of(), at, Optional.empty(), request, environment);
        try {
            return graph.staged(at)
                    .orElseThrow()
                    .operator()
                    .resume(at.stages().bytes().toByteArray(), planner)
                    .filter(next -> next.reads().stream()
                            .allMatch(stage -> stage < 0 || at.stages().kept().containsKey(stage)));
        } catch (NoResultException e) {
            return Optional.empty();
        } catch (Exception e) {
            throw planner.failure(e);
        }
    }

    @Override
    public void read(int result, int part, int firstPartition, int partitions, Visitor<Utf8> blocks) throws Exception {
        if (measured.isEmpty()) {
            throw new NoResultException();
        }
        super.read(result, part, firstPartition, partitions, blocks);
    }

    /** Ends a planner that needs a result before any stage has run. */
    private static final class NoResultException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private List<InputFile> list(String input) throws IOException {
        List<InputFile> files = listed.get(input);
        if (files == null) {
            if (request.inputs().stream()
                    .anyMatch(
                            each -> each.name().equals(input) && each.dataSet().isPresent())) {
                throw new FormatException(
                        "the input '" + input + "' must consist of files: read a named data set with load(...)");
            }
            files = FileSource.list(input::equals, request, environment.storage());
            for (InputPattern each : request.inputs()) {
                if (each.name().equals(input)) {
                    refuseSkippedMatches(each, files);
                }
            }
            listed.put(input, files);
        }
        return files;
    }

    /**
     * Returns the pattern of the files that an input would match if their names did not start with an underscore. The
     * planner of a staged operator lists it beside the input.
     */
    public static Optional<InputPattern> skippedMatches(InputPattern input) {
        return WILDCARD_WITH_EXTENSION.matcher(input.pattern()).find()
                ? Optional.of(new InputPattern(withPrefix(input.pattern(), "_"), withPrefix(input.displayName(), "_")))
                : Optional.empty();
    }

    private static String withPrefix(String pattern, String prefix) {
        return WILDCARD_WITH_EXTENSION.matcher(pattern).replaceFirst(prefix + "$0");
    }

    /**
     * Like Spark, a listing skips {@code _a.csv} for {@code *.csv}. Query engines and shells include it, so the user
     * must choose.
     */
    private void refuseSkippedMatches(InputPattern input, List<InputFile> files) throws IOException {
        Optional<InputPattern> hidden = skippedMatches(input);
        if (hidden.isEmpty()) {
            return;
        }
        List<InputFile> skipped;
        try {
            skipped = environment
                    .storage()
                    .list(hidden.get().pattern(), hidden.get().displayName());
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return; // Nothing matches.
        }
        Set<String> included = files.stream().map(InputFile::identity).collect(Collectors.toSet());
        for (InputFile file : skipped) {
            if (!included.contains(file.identity())) {
                throw new FormatException(
                        ("the pattern %s matches %s, but a name that starts with an underscore is usually not data:"
                                        + " write '%s' to leave it out, or add '%s=%s' to read it")
                                .formatted(
                                        input.displayName(),
                                        file.displayName(),
                                        withPrefix(input.displayName(), "[!_]"),
                                        input.name(),
                                        hidden.get().displayName()));
            }
        }
    }

    @Override
    public List<ListedFile> files(String input) throws IOException {
        return list(input).stream().map(InputFile::listed).toList();
    }

    @Override
    public void open(String input, int index, ReadFormat<?> format, Visitor<InputRange> visitor) throws Exception {
        InputFile file = list(input).get(index);
        open(FileRange.of(file, 0, file.length()), format, Probe.MAX_BYTES, visitor);
    }

    @Override
    public OptionalLong bytes(int result) throws IOException, TaskException {
        return measured.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(new ShuffledSideReader(environment).storedBytes(List.of(step(result)), 1));
    }

    @Override
    public Optional<Size> measured() {
        return measured;
    }

    @Override
    public int parallelism() {
        return cursor.parallelism();
    }

    @Override
    public int fixedPartitions() {
        return cursor.isAdaptive() ? 0 : cursor.partitions();
    }

    @Override
    public long fixedSplitBytes() {
        return request.splitBytes();
    }
}
