package dev.jangada.core.policy;

import dev.jangada.core.AttemptId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Selects the run files that workers delete to get disk space back: those that are stored, and those that a step has
 * left behind at its end. A reader that misses a file looks in the storage, so the choice never affects a result.
 */
public final class SpareFiles {
    private SpareFiles() {}

    /** Returns the outputs whose files each of {@code workers} can delete now. Some may be deleted already. */
    public static Map<WorkerId, List<AttemptId>> on(ClusterState state, Collection<WorkerId> workers) {
        Map<WorkerId, List<AttemptId>> spare = new TreeMap<>();
        workers.forEach(worker -> spare.put(worker, new ArrayList<>()));
        if (workers.isEmpty()) {
            return spare;
        }
        Map<StepId, Set<String>> readOn = hostsOfReaders(state);
        for (Job job : state.liveJobs()) {
            for (Step step : job.steps()) {
                Set<String> busyHosts = readOn.getOrDefault(step.id(), Set.of());
                for (Attempt output : spareOutputs(step)) {
                    List<AttemptId> ofHolder = spare.get(output.worker().worker());
                    if (ofHolder != null
                            && state.trusted(output.worker())
                                    .filter(holder ->
                                            !busyHosts.contains(holder.profile().hostId()))
                                    .isPresent()) {
                        ofHolder.add(output.id());
                    }
                }
            }
        }
        return spare;
    }

    private static List<Attempt> spareOutputs(Step step) {
        List<Attempt> spare = new ArrayList<>();
        for (TaskKind kind : List.of(TaskKind.MAP, TaskKind.REDUCE)) {
            // A running step may need its map outputs again, even if all its reduces are committed.
            boolean isLeftBehind = !step.state().isWorking() && !StepResult.isOutputNeeded(step, kind);
            boolean hasAny = isLeftBehind || step.stage(kind).map(Stage::stored).orElse(0) > 0;
            if (hasAny && step.isNeededOnWorkers()) {
                StepResult.outputs(step, kind).stream()
                        .filter(output -> isLeftBehind || output.isStored())
                        .forEach(spare::add);
            }
        }
        return spare;
    }

    /**
     * Returns the hosts on which attempts may be reading the outputs of each step. Their files stay. Otherwise:
     *
     * <ol>
     *   <li>A reduce notes the path of a map output on its own host, to read it in place when it merges.
     *   <li>The worker deletes the file, and the reduce fails.
     *   <li>The same happens to each retry with another file, until the task's budget is spent.
     * </ol>
     */
    private static Map<StepId, Set<String>> hostsOfReaders(ClusterState state) {
        Map<StepId, Set<String>> hosts = new LinkedHashMap<>();
        for (Worker worker : state.workers()) {
            for (Attempt attempt : worker.live()) {
                StepId own = attempt.id().task().step();
                List<StepId> read = new ArrayList<>();
                state.step(own).ifPresent(step -> read.addAll(step.spec().reads()));
                if (attempt.id().task().kind() == TaskKind.REDUCE) {
                    read.add(own);
                }
                read.forEach(step -> hosts.computeIfAbsent(step, first -> new TreeSet<>())
                        .add(worker.profile().hostId()));
            }
        }
        return hosts;
    }
}
