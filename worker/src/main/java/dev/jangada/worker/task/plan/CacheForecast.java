package dev.jangada.worker.task.plan;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.split.SplitPlanner;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.worker.job.JobCache;
import dev.jangada.worker.job.JobClasses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Predicts the counters with which a job will report on its cache. It changes nothing. Not thread-safe. */
final class CacheForecast {
    private final Optional<JobCache> cache;
    private final Optional<PlanIdentity> identity;
    private final Map<String, Long> counters = new TreeMap<>();

    /** Throws {@link JobDefinitionException} if a planner would refuse the job's calls of {@code cache}. */
    CacheForecast(JobGraph graph, Class<?> definition, JobRequest request) {
        this.cache = JobCache.of(request);
        this.identity = cache.map(any -> new PlanIdentity(graph, JobClasses.code(graph, definition, request)));
        cache.ifPresent(own -> counters.putAll(own.check(identity.orElseThrow())));
    }

    /** Adds a step at a resolved cursor. */
    void add(PhysicalStep plan, PlanCursor at, SplitRequest request, TaskEnvironment environment) throws TaskException {
        if (cache.isEmpty() || !plan.hasUnits()) {
            return;
        }
        if (plan.branches().stream().anyMatch(branch -> branch.source() instanceof SourceKind.StepResult)) {
            return; // Its units follow from those of an earlier step, whose results do not exist yet.
        }
        List<Split> splits = SplitPlanner.plan(plan, request, environment).splits();
        cache.get()
                .predict(new JobCache.Step(identity.orElseThrow(), at, splits, environment.storage()))
                .forEach((name, count) -> counters.merge(name, count, Long::sum));
    }

    Map<String, Long> counters() {
        return counters;
    }
}
