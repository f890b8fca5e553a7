package dev.jangada.cli.render;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.api.Resources;
import dev.jangada.api.type.Type;
import dev.jangada.common.CacheReport;
import dev.jangada.engine.split.ShuffleEstimate;
import dev.jangada.planner.physical.JoinUse;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.StepLabel;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.worker.task.plan.PlanPreview;
import dev.jangada.worker.task.plan.PlanPreview.Step;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Formats the plan preview of a job, with warnings about skew and large shuffles. */
public final class PlanReport {
    /** Smaller shuffles are too fast to warn about. */
    private static final long LARGE_SHUFFLE_BYTES = 100_000_000;
    /** A reduce task is reported if it gets at least this multiple of the average load. */
    private static final int SKEW_FACTOR = 2;
    /** A key with a smaller share may be sampling noise, because a sample has only a few thousand pairs. */
    private static final double MIN_SHARE = 0.02;
    /** Operators that receive all values of a key, and that a merge function can often replace. */
    private static final Set<String> GROUP_OPERATORS = Set.of("reduce", "mapGroups", "flatMapGroups");

    private static final Pattern INNERMOST = Pattern.compile("\\([^()]*\\)");

    private final String job;
    private final PlanPreview forecast;

    public PlanReport(String job, PlanPreview forecast) {
        this.job = job;
        this.forecast = forecast;
    }

    public PlanPreview forecast() {
        return forecast;
    }

    /** A range of step numbers that belong to one loop. */
    private record Loop(int first, int last, StepLabel.Loop label) {}

    public void print(PrintStream to) {
        String read = forecast.files() == 0
                ? "no input"
                : Format.count(forecast.files(), "file") + " of " + Format.bytes(forecast.bytes());
        to.println(job + ": " + Format.count(forecast.steps().size(), "step") + ", " + read);
        for (Loop loop : loops()) {
            String which = loop.first() == loop.last()
                    ? "Step " + loop.first() + " is"
                    : "Steps " + loop.first() + (loop.last() == loop.first() + 1 ? " and " : " to ") + loop.last()
                            + " are";
            to.println(which + " repeated, at most " + Format.count(loop.label().maxIterations(), "time") + ": "
                    + loop.label().callSite());
        }
        if (forecast.isSmall()) {
            to.println("The input is small, so one task runs all steps. Use --reduce-tasks N to give each step"
                    + " its own tasks.");
        }
        to.println();
        Table table = new Table("STEP#", "NAME", "READS", "SHUFFLE", "MAPS#", "REDUCES#");
        for (Step step : forecast.steps()) {
            table.row(
                    number(step),
                    step.plan().label().name().toString(),
                    String.join(", ", sources(step)),
                    step.plan()
                            .shuffle()
                            .map(shuffle -> describeShuffle(shuffle, step))
                            .orElse(""),
                    step.forecast().maps(),
                    step.isAdaptive() && !forecast.isSmall() ? "auto" : step.reduces());
        }
        table.print(to);
        for (Step step : forecast.steps()) {
            step.plan().notes().forEach(note -> to.println("Step " + number(step) + ": " + note));
            if (!(step.plan().sink()
                    instanceof StepSink.Blocks)) { // The stages of an operator usually have the same needs.
                printNeeds(to, "map tasks of step " + number(step), step.needs().get(0));
            }
            printNeeds(to, "reduce tasks of step " + number(step), step.needs().get(1));
        }
        List<JoinUse> joins = forecast.steps().stream()
                .flatMap(step -> step.plan().label().joins().stream())
                .toList();
        if (!joins.isEmpty()) {
            to.println();
            joins.forEach(join -> to.println(join.describeEstimate()));
        }
        if (joins.stream().anyMatch(join -> join.choice().isPresent())
                || forecast.steps().stream().anyMatch(step -> step.plan().sink() instanceof StepSink.Blocks)) {
            to.println("A running job measures each side after its filters, and may choose differently.");
        }
        CacheReport.summary(forecast.cache()).ifPresent(summary -> to.println("\nExpected from the cache: " + summary));
        List<String> warnings = warnings();
        if (!warnings.isEmpty()) {
            to.println();
            warnings.forEach(warning -> to.println("* " + warning));
        }
    }

    private static void printNeeds(PrintStream to, String tasks, Resources needs) {
        if (!needs.equals(Resources.NONE)) {
            to.println("The " + tasks + " each need " + (needs.amounts().isEmpty() ? "a slot" : needs)
                    + (needs.maxTasks() > 0 ? ", and run at most " + needs.maxTasks() + " at a time." : "."));
        }
    }

    private int number(Step step) {
        return forecast.steps().indexOf(step) + 1;
    }

    private List<Loop> loops() {
        List<Loop> loops = new ArrayList<>();
        for (int number = 1; number <= forecast.steps().size(); number++) {
            Optional<StepLabel.Loop> label =
                    forecast.steps().get(number - 1).plan().label().loop();
            int last = loops.size() - 1;
            if (label.isPresent() && last >= 0 && loops.get(last).label().equals(label.get())) {
                loops.set(last, new Loop(loops.get(last).first(), number, label.get()));
            } else if (label.isPresent()) {
                loops.add(new Loop(number, number, label.get()));
            }
        }
        return loops;
    }

    /** Returns the names of the inputs and earlier steps that a step reads. */
    private static List<String> sources(Step step) {
        List<String> sources = new ArrayList<>();
        for (int i = 0; i < step.plan().branches().size(); i++) {
            MapBranch branch = step.plan().branches().get(i);
            if (branch.source().isInput()) {
                String table = step.plan().label().name().table(i, branch.inputNames());
                sources.add(table.isEmpty() ? "input" : table);
            }
        }
        for (String earlier : step.reads()) {
            boolean isBroadcast = step.plan().broadcastSteps().contains(earlier);
            sources.add("step " + earlier + (isBroadcast ? " (broadcast)" : ""));
        }
        return sources.stream().distinct().toList();
    }

    private static String describeShuffle(Shuffle shuffle, Step step) {
        String pairs =
                name(shuffle.spec().valueType()) + " by " + name(shuffle.spec().keyType());
        String size = step.forecast()
                .shuffle()
                .map(sample -> ", about " + Format.bytes(sample.bytes()))
                .orElse("");
        return pairs + (shuffle.combinesOnMapSide() ? ", combined" : size);
    }

    /** Returns the name of a type without the components of its records. */
    private static String name(Type<Object> type) {
        String name = type.name();
        String shorter = INNERMOST.matcher(name).replaceAll("");
        while (!shorter.equals(name)) {
            name = shorter;
            shorter = INNERMOST.matcher(name).replaceAll("");
        }
        return name;
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>(CacheReport.warnings(forecast.cache()));
        for (Step step : forecast.steps()) {
            step.forecast().shuffle().ifPresent(pairs -> warn(step, pairs, warnings));
        }
        return warnings;
    }

    private static void warn(Step step, ShuffleEstimate pairs, List<String> warnings) {
        String call = step.plan().label().name().call().toString();
        if (pairs.commonShare() >= MIN_SHARE && pairs.commonShare() * step.reduces() >= SKEW_FACTOR) {
            warnings.add("About " + Format.percent(pairs.commonShare()) + " of the pairs that " + call
                    + " groups have the key " + pairs.commonKey() + ": " + receivers(step));
        }
        if (pairs.bytes() >= LARGE_SHUFFLE_BYTES
                && GROUP_OPERATORS.contains(step.plan().label().name().call().method())) {
            warnings.add(call + " needs all values of a key, so every value is shuffled. If two values can be merged"
                    + " into one, reduce((a, b) -> ...) shuffles less data.");
        }
    }

    private static String receivers(Step step) {
        if (step.splitsHotKeys()) {
            return "several reduce tasks share them if they are on the left side.";
        }
        return "one of its " + (step.isAdaptive() ? "" : step.reduces() + " ") + "reduce tasks receives all of them.";
    }

    /** Returns the report as JSON. {@code shuffleBytes} is absent if it cannot be estimated without running the job. */
    public String json() {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("job", job);
        root.put("inputFiles", forecast.files());
        root.put("inputBytes", forecast.bytes());
        root.put("inOneTask", forecast.isSmall());
        ArrayNode steps = root.putArray("steps");
        for (Step step : forecast.steps()) {
            ObjectNode node = steps.addObject();
            node.put("number", number(step));
            node.put("name", step.plan().label().name().toString());
            step.plan().label().joins().stream().map(JoinUse::describeEstimate).forEach(node.putArray("joins")::add);
            step.plan().notes().forEach(node.putArray("notes")::add);
            sources(step).forEach(node.putArray("reads")::add);
            node.put("inputBytes", step.forecast().inputBytes());
            node.put("maps", step.forecast().maps());
            node.put("reduces", step.reduces());
            node.put("adaptive", step.isAdaptive());
            step.plan()
                    .shuffle()
                    .ifPresent(
                            shuffle -> node.put("keys", shuffle.spec().keyType().name())
                                    .put("values", shuffle.spec().valueType().name())
                                    .put("combined", shuffle.combinesOnMapSide()));
            step.forecast().shuffle().ifPresent(pairs -> node.put("shuffleBytes", pairs.bytes()));
        }
        ArrayNode loops = root.putArray("loops");
        for (Loop loop : loops()) {
            loops.addObject()
                    .put("firstStep", loop.first())
                    .put("lastStep", loop.last())
                    .put("maxIterations", loop.label().maxIterations())
                    .put("callSite", loop.label().callSite().toString());
        }
        CacheReport.summary(forecast.cache())
                .ifPresent(summary -> root.putObject("cache")
                        .put("hits", forecast.cache().getOrDefault(CacheReport.HITS, 0L))
                        .put("misses", forecast.cache().getOrDefault(CacheReport.MISSES, 0L))
                        .put("summary", summary));
        warnings().forEach(root.putArray("warnings")::add);
        return root.toPrettyString();
    }
}
