package dev.jangada.planner;

import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.ShuffledSide;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinFilter;
import dev.jangada.planner.physical.JoinLimits;
import dev.jangada.planner.physical.JoinPlanner;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Prints the steps of a job as text, for golden tests and for debugging the planner. It reads no input and calls no
 * user function. The text contains no line numbers, so it changes only when the plan does.
 */
public final class PlanPrinter {

    /** The assumed size of the measured side of each join, which is only known at run time. */
    public enum BuildSide {
        /** Small enough to broadcast. */
        SMALL,
        /** Too large to broadcast, and not worth a Bloom filter. */
        LARGE,
        /** Too large to broadcast, but much smaller than the other side. */
        MEDIUM
    }

    private PlanPrinter() {}

    /** Prints all steps of a job. The body of a loop is printed once, as it runs in the first iteration. */
    public static String print(JobGraph graph, BuildSide buildSide) {
        long measured = switch (buildSide) {
            case SMALL -> 0;
            case MEDIUM -> 2 * JoinLimits.DEFAULT.broadcastBytes();
            case LARGE -> JoinPlanner.UNKNOWN_BYTES;
        };
        long input = buildSide == BuildSide.SMALL ? 0 : JoinPlanner.UNKNOWN_BYTES;
        StringBuilder text = new StringBuilder();
        Optional<PlanCursor> next = Optional.of(PlanCursor.START);
        for (int step = 1; next.isPresent(); step++) {
            PlanCursor cursor = graph.resolveForPreview(next.get(), new AssumedSize(measured), branch -> input);
            text.append(printStep(graph, cursor, String.valueOf(step)));
            next = graph.step(cursor, String.valueOf(step)).next().map(NextStep::cursor);
        }
        return text.toString();
    }

    /** Prints the step at a resolved cursor. Later steps refer to it by {@code id}. */
    public static String printStep(JobGraph graph, PlanCursor cursor, String id) {
        PhysicalStep step = graph.step(cursor, id);
        String loop = step.label()
                .loop()
                .map(each -> " (iteration " + (cursor.iteration() + 1) + " of at most " + each.maxIterations() + ")")
                .orElse("");
        StringBuilder text =
                new StringBuilder("step " + id + ": " + step.label().name().title() + loop + "\n");
        step.broadcastSteps().forEach(build -> line(text, "build", "step " + build));
        step.branches().forEach(branch -> line(text, "map", branch(branch)));
        step.mergedSteps().forEach(merged -> line(text, "merge", "shuffle output of step " + merged));
        step.shuffle().ifPresent(shuffle -> {
            line(text, "shuffle", shuffle(shuffle.spec()));
            line(
                    text,
                    "reduce",
                    reduction(shuffle.reduction())
                            + step.storedSide()
                                    .map(side ->
                                            " > merge-join(" + side.side().label() + ": " + source(side.result()) + ")")
                                    .orElse("")
                            + chain(step.reduceTransforms()));
        });
        line(text, "write", sink(step.sink()));
        List<String> retained = step.next().map(NextStep::retainedSteps).orElse(List.of());
        if (!retained.isEmpty()) {
            line(text, "retain", retained.stream().map(each -> "step " + each).collect(Collectors.joining(", ")));
        }
        return text.toString();
    }

    private static void line(StringBuilder text, String label, String content) {
        text.append("  %-8s %s".formatted(label, content)).append('\n');
    }

    private static String branch(MapBranch branch) {
        boolean isNamedFile = branch.source() instanceof SourceKind.Files
                && !branch.inputNames().isEmpty();
        return source(branch.source())
                + (isNamedFile ? " " + branch.inputNames() : "")
                + (branch.search().isPresent() ? " with substring search" : "")
                + chain(branch.transforms())
                + (branch.function().isPresent() ? " > emit" : "");
    }

    private static String source(SourceKind source) {
        if (source instanceof SourceKind.StepResult result) {
            return "step " + result.step();
        } else if (source instanceof SourceKind.MergeJoin join) {
            return "merge-join(" + source(join.probe()) + ", " + source(join.build()) + ")";
        }
        return source.id();
    }

    private static String chain(List<Transform> transforms) {
        return transforms.stream().map(each -> " > " + transform(each)).collect(Collectors.joining());
    }

    private static String transform(Transform transform) {
        if (transform == Pair.KEYS) {
            return "keys";
        } else if (transform == Pair.VALUES) {
            return "values";
        } else if (transform instanceof Transform.MapValues) {
            return "map-values";
        } else if (transform instanceof Transform.Filter filter && filter.condition() instanceof JoinFilter) {
            return "bloom-filter";
        }
        return transform.id();
    }

    private static String shuffle(ShuffleSpec spec) {
        return spec.partitioning().id()
                + " of (" + spec.keyType().name() + ", " + spec.valueType().name() + ")"
                + (spec.secondarySort().isPresent() ? ", secondary sort" : "")
                + (spec.combiner().isPresent() && !((Object) spec.valueType() instanceof Aggregation)
                        ? ", combiner"
                        : "");
    }

    private static String reduction(Reduction reduction) {
        return reduction instanceof Reduction.ByFunction reduce && reduce.function() instanceof Join.JoinReducer
                ? "join"
                : reduction.id();
    }

    private static String sink(StepSink sink) {
        if (sink instanceof StepSink.Parts parts) {
            Destination destination = parts.output().destination();
            boolean hasFormat = destination == Destination.DIRECTORY || destination == Destination.NAMED_OUTPUTS;
            return hasFormat ? parts.output().id() : destination.id();
        } else if (sink instanceof StepSink.ShuffleOutput output) {
            return "shuffle output, " + shuffle(output.shuffle().spec());
        } else if (sink instanceof StepSink.Materialized materialized) {
            return "materialized " + types(materialized.types());
        }
        return sink instanceof StepSink.Blocks ? "blocks" : "multiple outputs";
    }

    private static String types(ElementTypes types) {
        String value = types.valueType().name();
        return types.keyType().map(key -> "(" + key.name() + ", " + value + ")").orElse(value)
                + (types.hasLocations() ? " with locations" : "");
    }

    /** Reports the same size for the result of every step. */
    public record AssumedSize(long size) implements StepResults {
        @Override
        public long storedBytes(ShuffledSide side) {
            return size;
        }

        @Override
        public List<Object> read(String step, ElementTypes types) {
            throw new IllegalStateException("step " + step + " has not run");
        }
    }
}
