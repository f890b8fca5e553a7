package dev.jangada.worker.task;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.planner.JobGraph;
import dev.jangada.worker.code.OperatorCode;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides whether a job may keep results of code that has changed.
 *
 * <p>It may only if the change can be the fix for its failure: the operator still has to run in the step that failed, and
 * its tasks need not agree with each other.
 *
 * @param inFinishedSteps the operators that ran in the finished steps that are kept
 * @param inFinishedTasks the operators that ran in the kept tasks of the current step
 * @param fixable the operators of the unfinished tasks of a step that has failed
 * @param step the number of the current step, as users see it
 */
record ChangedCode(BitSet inFinishedSteps, BitSet inFinishedTasks, BitSet fixable, int step) {
    private static final int MAX_OTHERS_NAMED = 5;

    /**
     * Checks that the results remain valid if the given operators change.
     *
     * @throws JobDefinitionException if the results cannot be kept
     */
    void check(JobGraph graph, BitSet changed) {
        int[] invalid = changed.stream()
                .filter(operator -> inFinishedSteps.get(operator) || inFinishedTasks.get(operator))
                .filter(operator -> !fixable.get(operator) || OperatorCode.mustAgreeAcrossTasks(graph, operator))
                .toArray();
        if (invalid.length == 0) {
            return;
        }
        boolean needsEarlierStep = Arrays.stream(invalid).anyMatch(inFinishedSteps::get);
        List<String> names = Arrays.stream(invalid)
                .mapToObj(operator -> OperatorCode.callSite(graph, operator).toString())
                .distinct()
                .toList();
        String others = names.stream().skip(1).limit(MAX_OTHERS_NAMED).collect(Collectors.joining(", "));
        throw new JobDefinitionException("the code of " + names.get(0)
                + " has changed, or the setup code that prepares its values, such as define or a static initializer."
                + (others.isEmpty() ? "" : " This also affects " + others)
                + (names.size() > 1 + MAX_OTHERS_NAMED ? " and others." : others.isEmpty() ? "" : ".")
                + " Finished tasks have run the old code: use --from-step "
                + (needsEarlierStep ? 1 : step)
                + " to compute their results again, or --keep-results if the new code gives the same results");
    }
}
