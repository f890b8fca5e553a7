package dev.jangada.master.view;

import dev.jangada.core.WorkerId;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.List;

/**
 * The committed outputs that a job still needs and that exist only on suspected workers. The core counts their tasks as
 * finished until the job gives them up, but most such workers do not return in time.
 *
 * @param holders the suspected workers that have such outputs
 * @param ofCurrentStep the outputs whose loss repeats one task each
 * @param ofEarlierSteps the parts of results, whose loss rolls the job back
 */
public record OutputsAtRisk(List<WorkerId> holders, int ofCurrentStep, int ofEarlierSteps) {
    /** Counts the outputs of a job. It visits the suspected workers, and no task. */
    public static OutputsAtRisk of(Job job, ClusterState state) {
        Step step = job.currentStep();
        List<WorkerId> holders = new ArrayList<>();
        int current = 0;
        int earlier = 0;
        for (Worker worker : state.suspected()) {
            int own = worker.neededOutputs(step.id());
            int inputs =
                    step.spec().reads().stream().mapToInt(worker::neededOutputs).sum();
            if (own + inputs > 0) {
                holders.add(worker.id());
            }
            current += own;
            earlier += inputs;
        }
        return new OutputsAtRisk(List.copyOf(holders), current, earlier);
    }

    /** Counts the outputs of one stage. */
    static int in(Stage stage, ClusterState state) {
        return state.suspected().stream()
                .mapToInt(worker -> worker.outputs(stage.step(), stage.kind()).size())
                .sum();
    }

    public int total() {
        return ofCurrentStep + ofEarlierSteps;
    }
}
