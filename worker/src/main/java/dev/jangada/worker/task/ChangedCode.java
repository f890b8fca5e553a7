package dev.jangada.worker.task;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.planner.JobGraph;
import dev.jangada.worker.code.OperatorCode;
import java.util.Arrays;
import java.util.BitSet;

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
        throw new JobDefinitionException("the code of " + OperatorCode.callSite(graph, invalid[0])
                + " has changed, or code that prepares a value that it uses. Finished tasks have run the old code: use --from-step "
                + (needsEarlierStep ? 1 : step)
                + " to compute their results again, or --keep-results if the new code gives the same results");
    }
}
