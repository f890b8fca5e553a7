package dev.jangada.worker.task.resume;

import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.physical.StepOperators;
import dev.jangada.protocol.v1.JobCode;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.worker.job.OperatorCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Finds the steps that new code affects, given that it builds the same graph as the old code. */
final class ChangedCode {
    private final JobGraph graph;

    /** The first step that runs each operator, or 0 if no step that has been planned does. */
    private final List<Integer> firstSteps;

    /** The number of the current step, as users see it. */
    private final int step;

    /** The operators of the current step, if it is planned. */
    private final Optional<StepOperators> current;

    ChangedCode(JobGraph graph, List<Integer> firstSteps, int step, Optional<StepOperators> current) {
        this.graph = graph;
        this.firstSteps = firstSteps;
        this.step = step;
        this.current = current;
    }

    List<WorkChange> between(JobCode before, JobCode now) {
        List<WorkChange> changes = new ArrayList<>();
        if (!before.getSetup().equals(now.getSetup())) {
            changes.add(change(1, false, "the setup code, such as define or a static initializer, has changed"));
        }
        if (!before.getCommandFiles().equals(now.getCommandFiles())) {
            changes.add(change(1, false, "a file that a command names has changed"));
        }
        BitSet changed = OperatorCode.changed(graph, before, now);
        if (!changed.isEmpty()
                && !OperatorCode.isStated(graph)
                && graph.broadcastValues().stream().anyMatch(BroadcastValue.JobStore.class::isInstance)) {
            // Even a failed attempt may have created an entry, and only a job that starts again loses its entries.
            changes.add(change(1, false, "the write-once store may have entries of code that has changed"));
        }
        List<CallSite> sites = OperatorCode.callSites(graph);
        changed.stream()
                .filter(operator -> operator < firstSteps.size() && firstSteps.get(operator) > 0)
                .forEach(operator -> changes.add(change(
                                firstSteps.get(operator),
                                OperatorCode.isIncompatible(graph, operator, before, now),
                                "the code of " + sites.get(operator) + ", or something that it uses, has changed")
                        .toBuilder()
                        .setOfReduces(firstSteps.get(operator) == step
                                && current.filter(all -> all.isOnlyInReduce(operator))
                                        .isPresent())
                        .build()));
        return changes;
    }

    static WorkChange change(int step, boolean isIncompatible, String reason) {
        return WorkChange.newBuilder()
                .setStep(step)
                .setIncompatible(isIncompatible)
                .setReason(reason)
                .build();
    }
}
