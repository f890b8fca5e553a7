package dev.jangada.sql;

import dev.jangada.api.Arguments;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.type.Type;
import dev.jangada.engine.SequentialJob;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.sql.job.Queries;
import dev.jangada.sql.job.Query;
import dev.jangada.sql.job.ResultSink;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Runs queries through the engine, one task after the other.
 *
 * @param buckets the number of buckets, or 0 to let sizes decide
 * @param splitBytes the split size, or 0 for the default
 */
record QueryRun(int buckets, long splitBytes, Map<String, String> options) {
    static final QueryRun DEFAULTS = new QueryRun(0, 0, Map.of());
    private static final JobIdentity JOB = new JobIdentity("test", "test", "test");

    /** The rows as text, and the steps that computed them. */
    record Result(List<List<String>> rows, List<StagePlan> stages, Counters counters) {
        List<String> names() {
            return stages.stream().map(stage -> stage.outline().name()).toList();
        }

        List<String> notes() {
            return stages.stream()
                    .flatMap(stage -> stage.outline().notes().stream())
                    .toList();
        }

        boolean fellBack() {
            return notes().toString().contains("cannot be distributed");
        }
    }

    /** Hashes both sides of each join that has keys. */
    static QueryRun hashing(long splitBytes) {
        return new QueryRun(3, splitBytes, Map.of("broadcast-limit", "0"));
    }

    static QueryRun broadcasting(long splitBytes) {
        return new QueryRun(2, splitBytes, Map.of());
    }

    QueryRun with(String option, String value) {
        Map<String, String> more = new TreeMap<>(options);
        more.put(option, value);
        return new QueryRun(buckets, splitBytes, more);
    }

    Result run(String text, Oracle data) throws Exception {
        List<List<String>> rows = new ArrayList<>();
        SortedMap<String, String> inputs = new TreeMap<>();
        List<InputPattern> patterns = new ArrayList<>();
        data.tables().forEach((name, path) -> {
            inputs.put(name, "t" + patterns.size());
            patterns.add(new InputPattern("t" + patterns.size(), path.toString(), path.toString()));
        });
        Query script = new Query(text, inputs, new TreeMap<>(), new TreeMap<>(options));
        ResultSink sink = (duck, query, columns, task) -> {
            rows.addAll(duck.rows(Oracle.asText("(" + query + ")")));
            return 0;
        };
        Path work = data.directory().resolve("work");
        Storage storage = Storages.forPath(work.toString());
        TaskEnvironment environment = new TaskEnvironment(
                work,
                16 << 20,
                storage,
                storage.output(work + ".out", JOB),
                ProgressSink.NONE,
                CancellationCheck.NEVER);
        List<StagePlan> stages = new ArrayList<>();
        SequentialJob job = new SequentialJob(
                        environment, new SplitRequest(patterns, buckets, splitBytes, 2), segments -> segments)
                .observe((step, at) -> step.staged().ifPresent(each -> stages.add(each.stage())));
        try {
            job.run(() -> JobGraph.of(
                    builder -> Queries.run(
                                    builder, script, script.script().queries().size() - 1, List.of(), sink, Type.TEXT)
                            .discard(),
                    Arguments.none()));
        } catch (TaskException e) {
            Files.move(work, data.directory().resolve("failed-" + UUID.randomUUID()));
            throw e;
        }
        Files.delete(work); // This fails if a scratch file or a result remains.
        return new Result(rows, stages, job.counters());
    }
}
