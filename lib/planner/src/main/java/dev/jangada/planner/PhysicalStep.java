package dev.jangada.planner;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.StepLabel;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;

/**
 * One step of a checked job, which most jobs are: what to read, what to do with it and where that ends. Immutable; the functions in
 * it are the user's and are as thread-safe as the user made them, so each attempt makes a plan of its own.
 *
 * @param graph the whole job
 * @param branches where records come from, and what map tasks do with them. Splits say of which they are
 * @param shuffle the grouping, absent in a step of maps only
 * @param mergedSteps the ids of earlier steps which have left pairs for the grouping, see {@link StepSink.ShuffleOutput}
 * @param reduceTransforms what the results of the reduction pass, in order
 * @param sink where the last of these ends; in a step of maps only, what its branches make
 * @param next how the job goes on; empty in its last step
 * @param label what the step computes, for people
 */
public record PhysicalStep(
        JobGraph graph,
        List<MapBranch> branches,
        Optional<Shuffle> shuffle,
        List<String> mergedSteps,
        List<Transform> reduceTransforms,
        StepSink sink,
        Optional<NextStep> next,
        StepLabel label) {

    /** Copies the lists. */
    public PhysicalStep {
        branches = List.copyOf(branches);
        mergedSteps = List.copyOf(mergedSteps);
        reduceTransforms = List.copyOf(reduceTransforms);
    }

    /** The pairs between map and reduce, absent in a step of maps only. */
    public Optional<ShuffleSpec> shuffleSpec() {
        return shuffle.map(Shuffle::spec);
    }

    /** What becomes of them, present exactly when {@link #shuffleSpec} is. */
    public Optional<Reduction> reduction() {
        return shuffle.map(Shuffle::reduction);
    }

    /** The parts of the output that tasks write; those of maps depend on the branch. Empty if the job goes on. */
    public Optional<StepSink.Parts> parts(int branch) {
        if (sink instanceof StepSink.MultipleOutputs several) {
            return Optional.of(new StepSink.Parts(Optional.of(several.types().get(branch)), OutputSpec.NAMED_TEXT));
        }
        return sink instanceof StepSink.Parts only ? Optional.of(only) : Optional.empty();
    }

    /** Whether the step reads inputs of the job, and not only what earlier steps have left. */
    public boolean readsInputs() {
        return branches.stream().anyMatch(branch -> branch.source().isInput());
    }

    /** Whether there is no reduce: each map task writes a part of the output, or of what later steps read. */
    public boolean isMapOnly() {
        return shuffle.isEmpty();
    }

    /** How many reduces the step has in a job whose steps usually have a number of them. */
    public int reduces(int usual) {
        return shuffle.map(grouping -> grouping.partitions(usual)).orElse(0);
    }

    /** What functions give to the output, if this step writes it and it is not discarded. */
    public Optional<ElementTypes> outputTypes() {
        return sink instanceof StepSink.Parts parts ? parts.types() : Optional.empty();
    }

    /** How the job writes its output. */
    public OutputSpec output() {
        return sink instanceof StepSink.Parts parts ? parts.output() : graph.output();
    }

    /** Whether a map task run twice gives the same output. */
    public boolean deterministic() {
        return graph.deterministic();
    }

    /** The names of the inputs that the job reads. */
    public InputNames inputNames() {
        return graph.inputNames();
    }

    /**
     * Runs a definition, checks all that it describes, and plans its first step.
     *
     * @throws dev.jangada.api.error.JobDefinitionException when it is incomplete, contradictory, given an argument that it does not know,
     *     or fails
     */
    public static PhysicalStep of(JobDefinition definition, Arguments arguments) {
        return JobGraph.of(definition, arguments).firstStep();
    }

    /** Makes an instance of a definition class, with clear errors, and plans its first step. */
    public static PhysicalStep of(Class<?> definitionClass, Arguments arguments) {
        return JobGraph.of(definitionClass, arguments).firstStep();
    }
}
