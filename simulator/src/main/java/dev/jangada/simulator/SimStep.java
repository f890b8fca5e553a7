package dev.jangada.simulator;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.protocol.v1.StoredResult;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import dev.jangada.simulator.schedule.SimJobPlan;
import dev.jangada.worker.attempt.StoredNames;
import dev.jangada.worker.shuffle.MapOutputTable;
import java.util.ArrayList;
import java.util.List;

/**
 * A worker's view of a step, parsed from the leader's job description.
 *
 * @param position the step's position in the job definition, starting at 1; a step that is rerun after a rollback has
 *     the same position but a new number
 * @param owner the job that owns the output
 * @param results the ids of the steps whose results it may read, oldest first
 * @param parts the result parts that it reads from workers
 * @param stored the result parts that it reads from the checkpoint, which precede {@code parts}
 */
record SimStep(
        int position,
        String owner,
        List<String> results,
        List<MapOutputTable.Location> parts,
        List<MapOutputTable.Location> stored) {

    /** The counter in which each PLAN attempt reports the position of its step. */
    static final String POSITION = "position";

    static SimStep of(SimJobPlan plan, JobDescription job) {
        if (!job.hasStep()) {
            return new SimStep(1, job.getJob(), List.of(), List.of(), List.of());
        }
        String from = job.getStep().getFrom().toStringUtf8();
        int position = from.isEmpty() ? 1 : Integer.parseInt(from);
        List<ResultDescription> all = job.getStep().getResultsList();
        boolean readsAll = position == plan.steps();
        List<MapOutputTable.Location> parts = new ArrayList<>();
        all.subList(readsAll ? 0 : Math.max(0, all.size() - 1), all.size()).forEach(result -> locate(result, parts));
        List<String> results = new ArrayList<>();
        job.getStep().getStoredList().forEach(result -> results.add(result.getStep()));
        all.forEach(result -> results.add(result.getParts().getJob()));
        List<MapOutputTable.Location> stored = new ArrayList<>();
        for (StoredResult result : job.getStep().getStoredList()) {
            boolean isRead = readsAll || result.getStep().equals(results.get(results.size() - 1));
            if (isRead) {
                locate(StoredNames.describe(result), stored);
            }
        }
        return new SimStep(position, job.getStep().getFirstJob(), results, parts, stored);
    }

    /** Checks the description with which a task starts. That of a finished step, for an upload, may lack counters. */
    void checkCounters(JobDescription job) {
        long before = job.getStep().getCountersOrDefault(POSITION, 0);
        SimCheck.STEPS_KNOW_THE_LAST_COUNTERS.require(
                before == position - 1,
                job.getJob() + " is step " + position + ", but received the counters of step " + before);
    }

    /** Returns the number of parts that the step reads. */
    int count() {
        return stored.size() + parts.size();
    }

    private static void locate(ResultDescription result, List<MapOutputTable.Location> parts) {
        MapOutputTable table = new MapOutputTable(result.getParts().getJob());
        table.apply(result.getParts());
        for (int i = 0; i < result.getCount(); i++) {
            String missing =
                    "part " + i + " of the result of " + result.getParts().getJob() + " has no location";
            MapOutputTable.Location place =
                    table.location(i).orElseThrow(() -> new Violation(SimCheck.STEPS_READ_WHOLE_RESULTS, missing));
            AttemptRef part =
                    place.attempt().toBuilder().setStage(result.getStage()).build();
            parts.add(new MapOutputTable.Location(part, place.holder()));
        }
    }

    /** Returns the position of the next step, in the encoding of the simulated planner. */
    String next() {
        return Integer.toString(position + 1);
    }

    /** Returns the results that the step's reduces read directly. */
    List<String> merged(SimJobPlan plan) {
        return plan.hasMaps(position)
                ? List.of()
                : results.subList(position == plan.steps() ? 0 : Math.max(0, results.size() - 1), results.size());
    }
}
