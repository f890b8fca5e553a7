package dev.jangada.planner;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.planner.physical.LimitWindow;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.ProbeSide;
import dev.jangada.planner.physical.StagedStep;
import dev.jangada.planner.physical.StepLabel;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.physical.StoredSide;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The execution plan of one step: a map phase and an optional shuffle and reduce phase. Most jobs have one step.
 *
 * <p>The record is immutable, but it holds user functions that may have state. Each attempt therefore compiles its own
 * copy.
 *
 * @param graph the graph of the whole job
 * @param branches the sources of the map phase and their transforms; a split refers to its branch by index
 * @param shuffle the shuffle, or empty in a map-only step
 * @param mergedSteps the earlier steps whose {@link StepSink.ShuffleOutput} the reduce tasks merge with the map outputs
 * @param probeSide the branches and merged steps that several reduce tasks can divide
 * @param storedSide an earlier result that the reduce tasks join with their own results
 * @param reduceTransforms the transforms that follow the reduction, in order
 * @param sink the destination of the reduce output, or of the map output in a map-only step
 * @param next the state of the job after this step, or empty in the last step
 * @param label the description that is shown to users
 * @param staged the stage that the map tasks run in place of a reader, if the step belongs to a staged operator
 * @param window the part of the input to read, if the step looks for the first records of a {@code limit}
 */
public record PhysicalStep(
        JobGraph graph,
        List<MapBranch> branches,
        Optional<Shuffle> shuffle,
        List<String> mergedSteps,
        ProbeSide probeSide,
        Optional<StoredSide> storedSide,
        List<Transform> reduceTransforms,
        StepSink sink,
        Optional<NextStep> next,
        StepLabel label,
        Optional<StagedStep> staged,
        Optional<LimitWindow> window) {

    /** Copies the lists. */
    public PhysicalStep {
        branches = List.copyOf(branches);
        mergedSteps = List.copyOf(mergedSteps);
        reduceTransforms = List.copyOf(reduceTransforms);
    }

    /** Returns the specification of the shuffle, or empty in a map-only step. */
    public Optional<ShuffleSpec> shuffleSpec() {
        return shuffle.map(Shuffle::spec);
    }

    /** Returns the output parts that the tasks of a branch write, or empty if this is not the last step. */
    public Optional<StepSink.Parts> parts(int branch) {
        if (sink instanceof StepSink.MultipleOutputs several) {
            return Optional.of(several.branches().get(branch));
        }
        return sink instanceof StepSink.Parts only ? Optional.of(only) : Optional.empty();
    }

    /** Returns the earlier steps whose results the map tasks load into hash tables. */
    public List<String> broadcastSteps() {
        if (staged.isPresent()) {
            return staged.get().stepsOf(staged.get().stage().outline().broadcasts());
        }
        return label.joins().stream()
                .flatMap(join -> join.buildSteps().stream())
                .toList();
    }

    /** Returns the earlier steps whose results this step reads. Broadcast variables do not count. */
    public List<String> readSteps() {
        if (staged.isPresent()) {
            return staged.get().stepsOf(staged.get().stage().outline().reads());
        }
        Stream<String> byMaps = branches.stream().flatMap(branch -> branch.source().steps().stream());
        Stream<String> joined = storedSide.stream().map(side -> side.result().step());
        return Stream.of(byMaps, mergedSteps.stream(), joined, broadcastSteps().stream())
                .flatMap(steps -> steps)
                .distinct()
                .toList();
    }

    /** Returns the total size of the pairs that the map tasks load into hash tables. */
    public long broadcastBytes() {
        return label.joins().stream()
                .filter(join -> !join.buildSteps().isEmpty())
                .mapToLong(join -> join.choice().orElseThrow().bytes())
                .sum();
    }

    /** Returns what a staged operator says about its choices for this step. */
    public List<String> notes() {
        return staged.map(step -> step.stage().outline().notes()).orElse(List.of());
    }

    /** Returns whether the step reads any of the job's inputs. */
    public boolean readsInputs() {
        return branches.stream().anyMatch(branch -> branch.source().isInput());
    }

    /** Returns whether the tasks compute their records in units, each of which a cache can hold. */
    public boolean hasUnits() {
        return sink instanceof StepSink.Materialized result && result.hasUnits();
    }

    /** Returns whether the step has no shuffle and no reduce tasks. */
    public boolean isMapOnly() {
        return shuffle.isEmpty();
    }

    /** Returns the number of reduce tasks of this step, given the job's partition count. */
    public int reduces(int jobPartitions) {
        return shuffle.map(grouping -> grouping.partitions(jobPartitions)).orElse(0);
    }

    /** Returns whether a task produces the same output when it runs again. */
    public boolean deterministic() {
        return graph.deterministic();
    }

    /**
     * Calls a job definition, validates the whole graph, and compiles the first step.
     *
     * @throws dev.jangada.api.error.JobDefinitionException if the definition is incomplete or invalid, is given an
     *     unknown argument, or throws
     */
    public static PhysicalStep of(JobDefinition definition, Arguments arguments) {
        return JobGraph.of(definition, arguments).firstStep();
    }
}
