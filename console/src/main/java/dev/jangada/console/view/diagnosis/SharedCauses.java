package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Problems;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Prepares a list of problems for display. Problems with a common cause are merged, and the combined advice is made
 * safe to follow. Events and metrics use the unmerged list, which has one problem per subject.
 */
final class SharedCauses {

    private static final int MAX_OTHER_SUBJECTS = 1_000;

    private SharedCauses() {}

    /** Merges {@code problems}, and keeps their order. */
    static List<Problem> merge(List<Problem> problems, ClusterState state) {
        Map<String, Worker> workers = new HashMap<>();
        state.workers().forEach(worker -> workers.put("worker/" + worker.id(), worker));
        List<Problem> merged = merge(problems, SharedCauses::explains, group -> group.get(0).toBuilder());
        merged = merge(merged, (first, other) -> wereLostTogether(first, other, workers), SharedCauses::lost);
        merged = merge(merged, SharedCauses::haveOneAuthority, SharedCauses::authority);
        return limitDrains(merged, state);
    }

    private static List<Problem> merge(
            List<Problem> problems,
            BiPredicate<Problem, Problem> belongsTo,
            Function<List<Problem>, Problem.Builder> summary) {
        List<Problem> rest = new ArrayList<>(problems);
        List<Problem> merged = new ArrayList<>();
        for (int i = 0; i < rest.size(); i++) {
            Problem first = rest.get(i);
            List<Problem> later = rest.subList(i + 1, rest.size());
            List<Problem> group = new ArrayList<>(List.of(first));
            later.stream().filter(other -> belongsTo.test(first, other)).forEach(group::add);
            if (group.size() == 1) {
                merged.add(first);
            } else {
                later.removeIf(other -> belongsTo.test(first, other));
                merged.add(summary.apply(group)
                        .addAllOtherSubjects(group.stream()
                                .skip(1)
                                .limit(MAX_OTHER_SUBJECTS)
                                .map(Problem::getSubject)
                                .toList())
                        .build());
            }
        }
        return merged;
    }

    private static boolean is(Problem problem, EventKind kind) {
        return problem.getKind().equals(kind.name());
    }

    private static boolean explains(Problem cause, Problem effect) {
        return is(cause, EventKind.NO_WORKERS) && is(effect, EventKind.JOB_WAITING);
    }

    /** Workers with different suggested fixes, such as a new certificate for one of them, do not share a cause. */
    private static boolean wereLostTogether(Problem first, Problem other, Map<String, Worker> workers) {
        if (!is(first, EventKind.WORKER_LOST) || !is(other, EventKind.WORKER_LOST)) {
            return false;
        }
        Worker one = workers.get(first.getSubject());
        Worker two = workers.get(other.getSubject());
        return one != null
                && two != null
                && first.getSeverity() == other.getSeverity()
                && first.getRemedy().equals(other.getRemedy())
                && Math.abs(one.sinceMillis() - two.sinceMillis()) <= WorkerLosses.TOGETHER_MILLIS;
    }

    private static Problem.Builder lost(List<Problem> group) {
        Problem first = group.get(0);
        return first.toBuilder()
                .setMessage(Phrases.workersWere(ids(group)) + " lost at about the same time. " + first.getMessage())
                .setRemedy("Look for a common cause, such as a host or a network. For "
                        + Problems.id(first.getSubject()) + ", and likewise for the others: " + first.getRemedy());
    }

    private static boolean haveOneAuthority(Problem first, Problem other) {
        return first.getAction() == Problem.Action.ROTATE_AUTHORITY
                && other.getAction() == Problem.Action.ROTATE_AUTHORITY
                && first.getExpiresAtMillis() == other.getExpiresAtMillis();
    }

    private static Problem.Builder authority(List<Problem> group) {
        return group.get(0).toBuilder()
                .setMessage(group.get(0).getMessage() + " This affects " + Phrases.and(ids(group)) + ".");
    }

    private static List<String> ids(List<Problem> group) {
        return group.stream().map(problem -> Problems.id(problem.getSubject())).toList();
    }

    /** Removes the advice to drain workers if following it would drain more than half of the active workers. */
    private static List<Problem> limitDrains(List<Problem> problems, ClusterState state) {
        long active = state.workers().stream()
                .filter(worker -> worker.state() == WorkerState.ACTIVE)
                .count();
        long drains = problems.stream()
                .filter(SharedCauses::drains)
                .map(Problem::getSubject)
                .distinct()
                .count();
        return 2 * drains <= active
                ? problems
                : problems.stream()
                        .map(problem -> drains(problem) ? withoutDrain(problem) : problem)
                        .toList();
    }

    private static boolean drains(Problem problem) {
        return problem.getAction() == Problem.Action.DRAIN_WORKER;
    }

    private static Problem withoutDrain(Problem problem) {
        return problem.toBuilder()
                .setRemedy(problem.getAdvice() + " Do not drain it: too few workers would be left. Check the cluster:")
                .clearAction()
                .clearAdvice()
                .setCommand(Problems.DOCTOR)
                .build();
    }
}
