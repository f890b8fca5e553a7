package dev.jangada.worker.task.plan;

import com.google.protobuf.ByteString;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.engine.input.Split;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.PlanPrinter;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.JoinPlanner;
import dev.jangada.planner.physical.JoinUse;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StepLabel;
import dev.jangada.planner.physical.StepOperators;
import dev.jangada.protocol.v1.EdgeKind;
import dev.jangada.protocol.v1.PlanOutline;
import dev.jangada.protocol.v1.StepNode;
import dev.jangada.protocol.v1.StepSource;
import dev.jangada.protocol.v1.UpcomingSteps;
import dev.jangada.usercode.CallSite;
import dev.jangada.worker.attempt.Outcomes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes the steps of a job for its graph in the console and in {@code jangada plan}. It calls no user function. */
final class StepOutlines {
    private static final int MAX_UPCOMING_STEPS = 40;
    private static final int MAX_OPERATORS = 12;
    private static final int MAX_SOURCES = 32;
    private static final int MAX_JOINS = 6;
    private static final int MAX_OUTPUTS = 4;
    private static final int MAX_TYPE_LENGTH = 400;

    /** The masters drop a larger list of upcoming steps. */
    private static final int MAX_UPCOMING_BYTES = 15 << 10;

    private StepOutlines() {}

    /** Returns the outline of a planned step with the given id. */
    static PlanOutline of(PhysicalStep plan, PlanCursor at, String id, List<Split> splits) {
        int[] maps = new int[plan.branches().size()];
        long[] bytes = new long[maps.length];
        for (Split split : splits) {
            maps[split.source()]++;
            bytes[split.source()] += split.bytes();
        }
        StepNode.Builder node = describe(plan, at, number(id), JoinUse::describe);
        node.getSourcesBuilderList().stream()
                .filter(source -> source.getKind() == EdgeKind.INPUT)
                .forEach(source -> source.setBytes(bytes[source.getBranch()]));
        return PlanOutline.newBuilder()
                .setEntry(node.getEntry())
                .addAllBranchMaps(Arrays.stream(maps).boxed().toList())
                .setStep(node.build().toByteString())
                .setUpcoming(upcoming(plan.graph(), plan.next().map(NextStep::cursor), number(id) + 1))
                .build();
    }

    /** Returns the outline of a job that runs in a single task. */
    static PlanOutline ofSingleTask(JobGraph graph, PlanCursor start, String id) {
        return PlanOutline.newBuilder()
                .setStep(StepNode.newBuilder().setRunsAll(true).build().toByteString())
                .setUpcoming(upcoming(graph, Optional.of(start), number(id) + 1))
                .build();
    }

    /** Predicts the later steps. A join that has no strategy yet is assumed to shuffle both of its sides. */
    private static ByteString upcoming(JobGraph graph, Optional<PlanCursor> from, int firstNumber) {
        UpcomingSteps.Builder upcoming = UpcomingSteps.newBuilder();
        StepResults large = new PlanPrinter.AssumedSize(JoinPlanner.UNKNOWN_BYTES);
        Optional<PlanCursor> next = from;
        int bytes = 0;
        while (next.isPresent() && upcoming.getStepsCount() < MAX_UPCOMING_STEPS) {
            int number = firstNumber + upcoming.getStepsCount();
            PlanCursor at = graph.resolveForPreview(next.get(), large, branch -> JoinPlanner.UNKNOWN_BYTES);
            PhysicalStep plan = graph.step(at, String.valueOf(number));
            StepNode node = describe(plan, at, number, join -> "").clearJoins().build();
            bytes += node.getSerializedSize();
            if (bytes > MAX_UPCOMING_BYTES) {
                break;
            }
            upcoming.addSteps(node);
            next = plan.next().map(NextStep::cursor);
        }
        return upcoming.setMore(next.isPresent()).build().toByteString();
    }

    /**
     * Describes the step at a resolved cursor.
     *
     * @param reason explains the strategy of a join
     */
    static StepNode.Builder describe(PhysicalStep plan, PlanCursor at, int number, Function<JoinUse, String> reason) {
        StepLabel label = plan.label();
        StepNode.Builder node = StepNode.newBuilder()
                .setEntry(at.entry() + at.stages().extraSteps() + 1)
                .setNumber(number)
                .setOperator(label.name().title())
                .setLine(label.name().line())
                .addAllOperators(operators(plan.graph(), at))
                .addAllOperators(plan.notes().stream()
                        .limit(MAX_JOINS)
                        .map(note -> Outcomes.head(note, MAX_TYPE_LENGTH))
                        .toList())
                .addAllSources(sources(plan).stream().limit(MAX_SOURCES).toList())
                .setLast(plan.next().isEmpty());
        label.joins().stream()
                .limit(MAX_JOINS)
                .forEach(join ->
                        node.addJoinsBuilder().setStrategy(join.strategy()).setReason(reason.apply(join)));
        label.loop()
                .ifPresent(loop -> node.getLoopBuilder()
                        .setId(loop.id() + 1)
                        .setLine(loop.callSite().line())
                        .setMaxIterations(loop.maxIterations())
                        .setMayConverge(loop.hasStopCondition()));
        // The engine has the records of a script only as text, which says nothing about them.
        if (node.getLast() && plan.graph().traits().statedCode().isEmpty()) {
            plan.graph().sinks().stream()
                    .limit(MAX_OUTPUTS)
                    .forEach(sink -> sink.types()
                            .ifPresent(types -> node.addOutputTypes(Outcomes.head(
                                    sink.name()
                                                    .map(name -> name.isEmpty() ? "" : name + ": ")
                                                    .orElse("")
                                            + typeName(types),
                                    MAX_TYPE_LENGTH))));
        }
        return node;
    }

    private static String typeName(ElementTypes types) {
        String value = types.valueType().name();
        return types.keyType()
                .map(key -> "key " + key.name() + ", value " + value)
                .orElse(value);
    }

    private static List<String> operators(JobGraph graph, PlanCursor at) {
        StepOperators operators = graph.operators(at);
        int nodes = graph.nodes().size();
        return Stream.concat(operators.branches().stream().flatMap(List::stream), operators.reduce().stream())
                .sorted()
                .map(number -> number < nodes
                        ? graph.callSite(graph.nodes().get(number))
                        : graph.sinks().get(number - nodes).callSite())
                .map(CallSite::toString)
                .distinct()
                .limit(MAX_OPERATORS)
                .toList();
    }

    private static List<StepSource> sources(PhysicalStep plan) {
        List<StepSource> sources = new ArrayList<>();
        for (int i = 0; i < plan.branches().size(); i++) {
            MapBranch branch = plan.branches().get(i);
            if (plan.staged().isPresent()
                    ? branch.source().isInput()
                    : branch.source().steps().isEmpty()) {
                sources.add(StepSource.newBuilder()
                        .setKind(branch.source().isInput() ? EdgeKind.INPUT : EdgeKind.GENERATED)
                        .addAllInputNames(branch.inputNames())
                        .setInput(plan.label().name().table(i, branch.inputNames()))
                        .setBranch(i)
                        .build());
            }
        }
        List<String> broadcast = plan.broadcastSteps();
        for (String step : plan.readSteps()) {
            sources.add(StepSource.newBuilder()
                    .setKind(broadcast.contains(step) ? EdgeKind.BROADCAST : EdgeKind.RESULT)
                    .setStep(number(step))
                    .build());
        }
        return sources;
    }

    /** Returns the number of a step with an id such as {@code job-7} or {@code job-7-2}, or of a predicted step. */
    private static int number(String id) {
        return id.matches("[0-9]{1,9}|job-[0-9]+-[0-9]{1,9}")
                ? Integer.parseInt(id.substring(id.lastIndexOf('-') + 1))
                : 1;
    }
}
