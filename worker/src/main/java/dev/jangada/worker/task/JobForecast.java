package dev.jangada.worker.task;

import dev.jangada.api.plan.JobGraph;
import dev.jangada.api.plan.JobPlan;
import dev.jangada.api.plan.NextStep;
import dev.jangada.api.plan.Position;
import dev.jangada.api.plan.StepResults;
import dev.jangada.api.plan.Written;
import dev.jangada.engine.PlanRequest;
import dev.jangada.engine.Planner;
import dev.jangada.engine.StepForecast;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.StepParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.storage.Storages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Foretells what {@link PlanAttempt} will decide for a job.
 *
 * @param files how many it reads
 * @param bytes how much it reads
 * @param isSmall whether one task does all of it
 * @param steps with one round of each loop
 */
public record JobForecast(int files, long bytes, boolean isSmall, List<Step> steps) {

    /** Copies the list. */
    public JobForecast {
        steps = List.copyOf(steps);
    }

    /**
     * A step.
     *
     * @param plan what it does; it names earlier steps by their numbers, from 1
     * @param held the step whose result each of its tasks holds in memory, if there is one
     * @param reduces how many reduce tasks it has
     * @param forecast what is known of its maps
     */
    public record Step(JobPlan plan, Optional<String> held, int reduces, StepForecast forecast) {

        /** The earlier steps whose results it reads. */
        public List<String> reads() {
            Stream<String> byMaps = plan.branches().stream().flatMap(branch -> branch.source().steps().stream());
            return Stream.of(byMaps, plan.merged().stream(), held.stream())
                    .flatMap(steps -> steps)
                    .distinct()
                    .toList();
        }
    }

    /**
     * Looks at the inputs.
     *
     * @param slots how many tasks the cluster runs at a time
     * @throws IOException when an input is missing or can't be read
     */
    public static JobForecast of(JobGraph graph, JobRequest request, int slots) throws IOException, TaskException {
        JobInputs inputs = JobInputs.of(request, graph.inputNames(), Position.START, Storages.byPath());
        List<Step> steps = new ArrayList<>();
        Unmade results = new Unmade(steps);
        TaskEnvironment environment = new TaskEnvironment(
                        Path.of("."),
                        TaskEnvironment.LEAST_MEMORY,
                        Storages.byPath(),
                        new NoOutput(),
                        ProgressSink.NONE,
                        CancellationCheck.NEVER)
                .with(results);
        JobInputs.Listing listing = inputs.list();
        long bytes = listing.bytes();
        int usual = PlanAttempt.reduces(request, bytes, slots);
        Optional<Position> next = Optional.of(Position.START.begun(usual, 0, graph.shape()));
        while (next.isPresent()) {
            Position at = graph.look(next.get(), results);
            JobPlan plan = graph.plan(at, String.valueOf(steps.size() + 1));
            int reduces = plan.reduces(usual);
            StepForecast forecast =
                    Planner.forecast(plan, new PlanRequest(inputs.patterns(), reduces, 0, slots), environment);
            if (graph.isForHolding(at) && forecast.inputBytes() > JobGraph.MOST_HELD) {
                next = Optional.of(graph.without(at));
            } else {
                steps.add(new Step(plan, graph.held(at), reduces, forecast));
                next = plan.next().map(NextStep::position);
            }
        }
        return new JobForecast(listing.count(), bytes, SmallJob.is(graph, request, bytes), steps);
    }

    /** Stands for the results of steps that have not run. */
    private record Unmade(List<Step> steps) implements StepParts, StepResults {
        private Step step(String number) {
            return steps.get(Integer.parseInt(number) - 1);
        }

        @Override
        public int count(String number) {
            Step step = step(number);
            return step.reduces() > 0 ? step.reduces() : step.forecast().maps();
        }

        /** As much as was read for it: a guess. */
        @Override
        public long bytes(String number, long most) {
            Step step = step(number);
            return step.forecast().inputBytes()
                    + step.reads().stream().mapToLong(read -> bytes(read, most)).sum();
        }

        @Override
        public Opened open(List<String> numbers, int part) {
            throw new IllegalStateException("steps " + numbers + " have not run");
        }

        @Override
        public List<Object> read(String number, Written types) {
            throw new IllegalStateException("step " + number + " has not run");
        }
    }
}
