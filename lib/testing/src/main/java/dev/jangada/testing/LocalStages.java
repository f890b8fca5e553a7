package dev.jangada.testing;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StageContract;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.testing.LocalShuffle.EncodedPair;
import dev.jangada.testing.LocalStageAttempt.Block;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the stages of a staged operator in memory, and checks its contract. In the run that varies the tasks, each
 * attempt gets a new instance of the operator, as on a cluster. Every plan and every task is then also repeated, and
 * must give the same result. The other run has one instance, so the outputs differ if a field carries a value between
 * attempts. Owned by one thread.
 */
final class LocalStages {
    /** The masters' limit on the steps of a job. */
    private static final int MAX_STAGES = 10_000;

    /** The index of an attempt that is not a task. */
    private static final int PLANNER = -1;

    private final ProgramGraph program;
    private final Node.Staged node;
    private final InputReader inputs;
    private final Variation variation;
    private final Function<Boolean, LocalTask> newAttempt;
    private final Map<Integer, List<List<Block>>> results = new HashMap<>();
    private Map<Integer, Integer> kept = Map.of();
    private Optional<Size> measured = Optional.empty();
    private int number;
    private @Nullable StagedOperator operator;

    /** Creates a runner. {@code newAttempt} defines the job again, and is told whether the attempt's counters count. */
    LocalStages(
            ProgramGraph program,
            Node.Staged node,
            InputReader inputs,
            Variation variation,
            Function<Boolean, LocalTask> newAttempt) {
        this.program = program;
        this.node = node;
        this.inputs = inputs;
        this.variation = variation;
        this.newAttempt = newAttempt;
    }

    /** Runs all stages on the records of the operator's data sets, and returns what the last one emits. */
    List<EncodedPair> run(List<List<Utf8>> dataSets) {
        if (program.graph()
                .staged(PlanCursor.START)
                .filter(first -> first.operator().equals(node.operator()))
                .isEmpty()) {
            attempt(false, PLANNER, Optional.empty(), (contract, attempt) -> {
                StageContract.check(requireNonNull(operator), attempt);
                return attempt;
            });
        }
        measured = Optional.of(Size.ZERO);
        for (List<Utf8> records : dataSets) {
            results.put(StagedOperator.resultOfInput(results.size()), divide(records));
        }
        byte[] state = new byte[0];
        for (number = 0; number < MAX_STAGES; number++) {
            byte[] plan = plan(state);
            StagePlan stage = attempt(false, PLANNER, Optional.empty(), (contract, attempt) -> contract.stage(plan));
            List<LocalStageAttempt> tasks = runTasks(plan, stage);
            if (stage.isLast()) {
                return tasks.stream().flatMap(task -> task.emitted().stream()).toList();
            }
            measured = tasks.stream().map(LocalStageAttempt::counted).reduce(Size::plus);
            kept = StageContract.keptAfter(kept, number, stage);
            results.keySet().removeIf(result -> result >= 0 && !kept.containsKey(result));
            results.put(number, tasks.stream().map(LocalStageAttempt::written).toList());
            state = stage.state().toByteArray();
        }
        throw new LocalRunException(name() + " has planned " + MAX_STAGES
                + " stages, which is the limit of a job: end with a stage that does not call writing(...)");
    }

    /** Divides a data set into parts. Only an engine that can be repeated exactly is given several. */
    private List<List<Block>> divide(List<Utf8> records) {
        List<List<Block>> parts = new ArrayList<>(List.of(new ArrayList<>()));
        for (int i = 0; i < records.size(); i++) {
            if (i > 0 && node.operator().writesSameBytes() && variation.beginsTask(i, records.size())) {
                parts.add(new ArrayList<>());
            }
            parts.get(parts.size() - 1).add(new Block(0, records.get(i)));
        }
        return parts;
    }

    private boolean repeats() {
        return variation.tasks()
                && node.operator().writesSameBytes()
                && program.graph().deterministic();
    }

    private byte[] plan(byte[] state) {
        Body<byte[]> planner = (contract, attempt) -> contract.plan(state.clone(), attempt);
        byte[] plan = attempt(false, PLANNER, Optional.empty(), planner);
        if (repeats() && !Arrays.equals(plan, attempt(false, PLANNER, Optional.empty(), planner))) {
            throw notRepeatable("the plan");
        }
        return plan;
    }

    private List<LocalStageAttempt> runTasks(byte[] plan, StagePlan stage) {
        List<Optional<InputRange>> splits = stage.scan()
                .map(scan -> attempt(false, PLANNER, Optional.empty(), (contract, attempt) -> splits(scan, attempt)))
                .orElseGet(() -> Collections.nCopies(stage.tasks(), Optional.empty()));
        Body<LocalStageAttempt> work = (contract, attempt) -> {
            contract.run(contract.stage(plan), attempt);
            return attempt;
        };
        return IntStream.range(0, splits.size())
                .mapToObj(index -> {
                    LocalStageAttempt first = attempt(true, index, splits.get(index), work);
                    if (repeats() && !isSame(first, attempt(false, index, splits.get(index), work))) {
                        throw notRepeatable("the output of task " + index);
                    }
                    return first;
                })
                .toList();
    }

    private static boolean isSame(LocalStageAttempt first, LocalStageAttempt second) {
        return first.written().equals(second.written())
                && first.emitted().equals(second.emitted())
                && first.counted().equals(second.counted());
    }

    /** Returns a split for each file, and one without a file if there is none. */
    private static List<Optional<InputRange>> splits(StagePlan.Scan scan, LocalStageAttempt planning) throws Exception {
        List<Optional<InputRange>> splits = new ArrayList<>();
        List<ListedFile> all = planning.files(scan.input());
        IdentityHashMap<ListedFile, Integer> indexes = new IdentityHashMap<>();
        all.forEach(file -> indexes.put(file, indexes.size()));
        for (ListedFile file : scan.format().select(all)) {
            planning.open(
                    scan.input(),
                    requireNonNull(indexes.get(file)),
                    scan.format(),
                    range -> splits.add(Optional.of(range)));
        }
        return splits.isEmpty() ? List.of(Optional.empty()) : splits;
    }

    @FunctionalInterface
    private interface Body<T> {
        T run(StageContract contract, LocalStageAttempt attempt) throws Exception;
    }

    /** Runs one attempt. */
    private <T> T attempt(boolean counts, int index, Optional<InputRange> split, Body<T> body) {
        LocalTask task = newAttempt.apply(counts);
        ElementTypes types = program.graph().typesOf(node);
        var sources = new LocalStageAttempt.Sources(
                inputs, results, measured, record -> MaterializedResults.encode(types, record));
        if (operator == null || variation.tasks()) {
            operator = task.own(node).operator();
        }
        var contract = new StageContract(operator, number, node.inputs().size(), kept);
        List<T> result = new ArrayList<>();
        try (LocalStageAttempt attempt = new LocalStageAttempt(sources, index, split)) {
            if (index == PLANNER) { // As on a cluster, it cannot add to counters.
                return body.run(contract, attempt);
            }
            task.count(unused -> result.add(body.run(contract, attempt)), attempt);
            return result.get(0);
        } catch (JobDefinitionException | FormatException e) {
            throw new LocalRunException(String.valueOf(e.getMessage()), e);
        } catch (Exception e) {
            throw new LocalRunException("stage " + number + " of " + name() + " failed: " + Throwables.describe(e), e);
        } finally {
            task.end();
        }
    }

    private String name() {
        return node.operator().getClass().getName();
    }

    private LocalRunException notRepeatable(String what) {
        return new LocalRunException(what + " of stage " + number + " of " + name()
                + " differs when it is computed again, as it is after a failure: do not use the time, unseeded random"
                + " numbers, static fields or the order of a hash table with identity keys");
    }
}
