package dev.jangada.engine.programs;

import static java.util.Objects.requireNonNull;

import dev.jangada.engine.ProgramRunner.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The reference semantics of a program. It executes the statements in order on lists, without graphs, steps or
 * encodings.
 */
final class Model {
    /** The records of {@code generate} and {@code of}. */
    static final List<Long> NUMBERS = List.of(0L, 1L, 2L);

    private static final int MAX_ROWS = 200;

    private final Map<String, String> inputs;
    private final Map<Integer, List<Row>> dataSets = new HashMap<>();
    private final Map<Integer, ToLongFunction<String>> values = new HashMap<>(Map.of(Formula.NO_VALUE, word -> 0));
    private final Map<String, List<String>> outputs = new HashMap<>();
    private final Map<String, Long> counters = new HashMap<>();
    private final long[] countedInRound = new long[Formula.COUNTERS];

    private Model(Map<String, String> inputs) {
        this.inputs = inputs;
    }

    /** Returns the result of a program; empty if one of its data sets grows too large for a fast test. */
    static Optional<Result> run(List<Statement> program, Map<String, String> inputs) {
        Model model = new Model(inputs);
        return model.execute(program) ? Optional.of(Result.of(model.outputs, model.counters)) : Optional.empty();
    }

    private List<Row> rows(int variable) {
        return requireNonNull(dataSets.get(variable));
    }

    private ToLongFunction<String> value(int variable) {
        return requireNonNull(values.get(variable));
    }

    private Formula.Bound bind(Formula formula) {
        return formula.bind(
                n -> {
                    counters.merge(Formula.counterName(formula.counter()), n, Long::sum);
                    countedInRound[formula.counter()] += n;
                },
                value(formula.value()));
    }

    /** Returns false if a data set grows too large. */
    private boolean execute(List<Statement> statements) {
        for (Statement statement : statements) {
            if (statement instanceof Statement.Read read) {
                dataSets.put(read.result(), read(read));
            } else if (statement instanceof Statement.Apply apply) {
                List<List<Row>> operands = Rows.each(apply.operands(), this::rows);
                dataSets.put(apply.result(), apply.operation().model().apply(operands, bind(apply.formula())));
                if (rows(apply.result()).size() > MAX_ROWS) {
                    return false;
                }
            } else if (statement instanceof Statement.Share share) {
                values.put(share.result(), share(share.sharing(), rows(share.operand())));
            } else if (statement instanceof Statement.Write write) {
                rows(write.operand()).forEach(row -> write(write, row));
            } else if (statement instanceof Statement.Loop loop && !repeat(loop)) {
                return false;
            }
        }
        return true;
    }

    private boolean repeat(Statement.Loop loop) {
        List<Row> now = rows(loop.start());
        boolean isEnough = false;
        for (long round = 1; round <= loop.rounds() && !isEnough; round++) {
            long number = round;
            dataSets.put(loop.input(), now);
            values.put(loop.number(), word -> number);
            Arrays.fill(countedInRound, 0);
            if (!execute(loop.body())) {
                return false;
            }
            now = rows(loop.end());
            isEnough = loop.body().stream().anyMatch(this::endsLoop);
        }
        dataSets.put(loop.result(), now);
        return true;
    }

    private boolean endsLoop(Statement statement) {
        if (statement instanceof Statement.UntilCounted until) {
            return Formula.isEnough(countedInRound[until.counter()] + countedInRound[until.other()]);
        }
        return statement instanceof Statement.UntilValue until
                && Formula.isEnough(value(until.value()).applyAsLong(Formula.word(0)));
    }

    private List<Row> read(Statement.Read read) {
        String file = read.input();
        List<Row> rows = new ArrayList<>();
        int offset = 0;
        for (String line : requireNonNull(inputs.get(file)).lines().toList()) {
            String location = switch (read.source()) {
                case NUMBERED_TEXT -> offset + "/" + (rows.size() + 1);
                case DOCUMENTS -> "0/?";
                default -> offset + "/?";
            };
            rows.add(new Row(line.substring(0, 2), Long.parseLong(line.substring(3)), file + "/" + location));
            offset += line.length() + 1;
        }
        return switch (read.source()) {
            case GENERATE -> Rows.each(NUMBERS, n -> new Row(Formula.word(n), n, "?/" + n + "/?"));
            case OF -> Rows.each(NUMBERS, n -> new Row(Formula.word(n), n, "?/0/?"));
            default -> rows;
        };
    }

    private static ToLongFunction<String> share(Statement.Sharing sharing, List<Row> rows) {
        return switch (sharing) {
            case FOLD, LIST_OF_VALUES -> word -> Rows.sum(Rows.each(rows, Row::number));
            case LIST, MAP -> word -> Rows.sum(Rows.numbers(rows, word));
        };
    }

    private void write(Statement.Write write, Row row) {
        String line = row.word() + "\t" + row.number();
        switch (write.writing()) {
            case NAMED -> output("out" + write.formula().salt()).add(line);
            case BY_FUNCTION ->
                output("by" + bind(write.formula()).of(row.word(), row.number()) % 3)
                        .add(line);
            case TEXT -> output("").add(line);
            case KEYS -> output("").add(row.word());
            case VALUES -> output("").add(String.valueOf(row.number()));
            case DISCARD -> {}
        }
    }

    private List<String> output(String name) {
        return outputs.computeIfAbsent(name, absent -> new ArrayList<>());
    }
}
