package dev.jangada.engine.programs;

import dev.jangada.engine.programs.Operation.Kind;
import dev.jangada.engine.programs.Operation.Order;
import dev.jangada.engine.programs.Statement.Sharing;
import dev.jangada.engine.programs.Statement.Source;
import dev.jangada.engine.programs.Statement.Writing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Generates a valid random program, which uses every data set and depends only on guaranteed orders. An instance is
 * used once.
 */
final class ProgramGenerator {
    private static final List<Operation> OPERATIONS = Operations.all();
    private static final List<String> INPUTS = List.of("a", "b");

    private final Random random;
    private final boolean hasNamedOutputs;
    /** The operations that this program may use. A small subset makes rare combinations more likely. */
    private final List<Operation> operations;
    /** The data sets and broadcast variables that are in scope. */
    private final List<Variable> dataSets = new ArrayList<>();

    private final List<Integer> values = new ArrayList<>();
    private final Set<Variable> used = new HashSet<>();
    private List<Statement> block = new ArrayList<>();
    private boolean isInLoop;
    private int next;

    /** A data set. It is ordered if the order of each key's values is guaranteed. */
    private record Variable(int number, Kind kind, boolean isOrdered) {
        boolean isKeyed() {
            return Operations.ANY_PAIRS.contains(kind);
        }
    }

    private ProgramGenerator(Random random) {
        this.random = random;
        this.hasNamedOutputs = random.nextBoolean();
        this.operations = OPERATIONS.stream()
                .filter(operation -> random.nextInt(3) < operation.operands().size())
                .toList();
    }

    /** Generates the text of each input: lines of two letters, a tab and two digits. */
    static Map<String, String> inputs(Random random) {
        Map<String, String> inputs = new TreeMap<>();
        for (String name : INPUTS) {
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(12); i > 0; i--) {
                text.append(Formula.word(random.nextInt()))
                        .append('\t')
                        .append(10 + random.nextInt(6))
                        .append('\n');
            }
            inputs.put(name, text.toString());
        }
        return inputs;
    }

    static List<Statement> program(Random random) {
        ProgramGenerator generator = new ProgramGenerator(random);
        generator.read();
        generator.addStatements(2 + random.nextInt(7));
        generator.write(generator.finish(0, random.nextBoolean()));
        return generator.block;
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Prefers the newest data set, so that programs have long chains as well as reuse. */
    private Variable pick(List<Variable> candidates) {
        return random.nextInt(3) > 0 ? candidates.get(candidates.size() - 1) : oneOf(candidates);
    }

    private int use(Variable variable) {
        used.add(variable);
        return variable.number();
    }

    private Variable define(Kind kind, boolean isOrdered) {
        Variable variable = new Variable(next++, kind, isOrdered);
        dataSets.add(variable);
        return variable;
    }

    private Formula formula() {
        int value = values.isEmpty() || random.nextInt(3) == 0 ? Formula.NO_VALUE : oneOf(values);
        return new Formula(next++, random.nextInt(Formula.COUNTERS), value);
    }

    private void addStatements(int count) {
        for (int i = 0; i < count; i++) {
            int choice = random.nextInt(20);
            if (choice < 2) {
                read();
            } else if (choice < 4) {
                share(pick(dataSets));
            } else if (choice < 6 && hasNamedOutputs) {
                write(pick(dataSets));
            } else if (choice == 15 || choice == 16) {
                join();
            } else if (choice > 16 && !isInLoop) {
                loop(random.nextBoolean() ? joinable(pick(dataSets)) : convert(pick(dataSets), random.nextBoolean()));
            } else {
                applyAny(pick(dataSets));
            }
        }
    }

    private Variable read() {
        Source source = oneOf(List.of(Source.values()));
        Variable result =
                define(source == Source.TEXT || source == Source.NUMBERED_TEXT ? Kind.LINES : Kind.RECORDS, true);
        block.add(new Statement.Read(result.number(), source, oneOf(INPUTS)));
        return result;
    }

    private void applyAny(Variable operand) {
        Variable first = operand.isKeyed() || random.nextBoolean() ? operand : convert(operand, true);
        List<Operation> fitting = operations.stream()
                .filter(operation -> operation.operands().get(0).contains(first.kind()))
                .filter(operation -> operation.order() != Order.NEEDS || first.isOrdered())
                .toList();
        if (fitting.isEmpty()) {
            convert(first, !first.isKeyed());
            return;
        }
        Operation operation = oneOf(fitting);
        if (operation.operands().size() == 1) {
            apply(operation, List.of(first));
            return;
        }
        Variable second = random.nextInt(4) == 0 ? read() : oneOf(dataSets);
        second = convert(second, first.isKeyed());
        if (!operation.operands().get(1).contains(second.kind())) {
            second = apply("mapValues", List.of(second));
        }
        apply(operation, random.nextInt(3) > 0 ? List.of(first, second) : List.of(second, first));
    }

    /**
     * Adds a join. Its plan depends on where its operands come from and on whether a grouping follows, so both are
     * varied.
     */
    private void join() {
        Variable first = joinable(pick(dataSets));
        Variable second = joinable(random.nextInt(3) == 0 ? read() : oneOf(dataSets));
        Variable joined = apply(oneOf(List.of("join", "leftJoin", "flatJoin", "cogroup")), List.of(first, second));
        if (random.nextInt(3) > 0) {
            Variable located = apply("locatePairs", List.of(convert(joined, false)));
            if (random.nextBoolean()) {
                apply("sum", List.of(located));
            }
        }
    }

    /** Returns a data set as plain pairs. Half of the time they are partitioned by key, which allows a merge join. */
    private Variable joinable(Variable variable) {
        Variable pairs = convert(variable, true);
        return pairs.kind() == Kind.PAIRS && random.nextBoolean() ? pairs : apply("merge", List.of(pairs));
    }

    private Variable apply(String name, List<Variable> operands) {
        return apply(
                OPERATIONS.stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow(),
                operands);
    }

    private Variable apply(Operation operation, List<Variable> operands) {
        Variable first = operands.get(0);
        boolean isGrouped = first.kind() == Kind.PARTITIONED || first.kind() == Kind.SORTED;
        boolean keepsOrder = operation.order() == Order.KEEPS && first.isOrdered() && !isGrouped;
        Variable result = define(operation.result(), keepsOrder || operation.result() == Kind.SORTED);
        block.add(new Statement.Apply(result.number(), operation, Rows.each(operands, this::use), formula()));
        return result;
    }

    /** Returns a data set as pairs or as records. */
    private Variable convert(Variable variable, boolean toPairs) {
        if (variable.kind() == Kind.LINES) {
            return apply(toPairs ? "locateLines" : "parse", List.of(variable));
        } else if (variable.isKeyed() == toPairs) {
            return variable;
        }
        return apply(toPairs ? oneOf(List.of("keyBy", "locatePairs")) : "records", List.of(variable));
    }

    private void share(Variable variable) {
        Variable operand = convert(variable, variable.isKeyed());
        Sharing sharing = oneOf(
                operand.isKeyed() ? List.of(Sharing.LIST_OF_VALUES, Sharing.MAP) : List.of(Sharing.FOLD, Sharing.LIST));
        values.add(next);
        block.add(new Statement.Share(next++, sharing, use(operand)));
    }

    private void write(Variable variable) {
        Writing writing = oneOf(
                hasNamedOutputs
                        ? List.of(Writing.NAMED, Writing.BY_FUNCTION)
                        : List.of(Writing.TEXT, Writing.TEXT, Writing.KEYS, Writing.VALUES, Writing.DISCARD));
        block.add(
                new Statement.Write(variable.kind() == Kind.LINES ? Writing.NAMED : writing, use(variable), formula()));
        if (hasNamedOutputs && random.nextInt(4) == 0) {
            write(variable);
        }
    }

    private void loop(Variable start) {
        List<Statement> outer = block;
        int outerDataSets = dataSets.size();
        int outerValues = values.size();
        int result = next++;
        Kind kind = start.isKeyed() ? Kind.PAIRS : Kind.RECORDS;
        block = new ArrayList<>();
        isInLoop = true;
        Variable input = define(kind, false);
        values.add(next++);
        if (start.isKeyed() && random.nextBoolean()) {
            join();
        }
        addStatements(random.nextInt(5));
        Variable end = finish(outerDataSets, start.isKeyed());
        // The loop body must create a new data set, and sorted() may return one from before the loop.
        if (end.equals(input) || block.stream().anyMatch(statement -> isSorted(statement, end))) {
            addEnd(outer, result, start, apply(start.isKeyed() ? "mapValues" : "map", List.of(end)));
        } else {
            addEnd(outer, result, start, end);
        }
        block = outer;
        isInLoop = false;
        dataSets.subList(outerDataSets, dataSets.size()).clear();
        values.subList(outerValues, values.size()).clear();
        dataSets.add(new Variable(result, kind, false));
    }

    private static boolean isSorted(Statement statement, Variable variable) {
        return statement instanceof Statement.Apply apply
                && apply.result() == variable.number()
                && apply.operation().name().equals("sorted");
    }

    /** Adds the conditions to the body, and the loop to the block around it. */
    private void addEnd(List<Statement> outer, int result, Variable start, Variable end) {
        for (int i = random.nextInt(3); i > 0; i--) {
            block.add(
                    random.nextBoolean()
                            ? new Statement.UntilCounted(
                                    random.nextInt(Formula.COUNTERS), random.nextInt(Formula.COUNTERS))
                            : new Statement.UntilValue(oneOf(values)));
        }
        outer.add(new Statement.Loop(result, use(start), oneOf(List.of(1, 2, 2, 3)), block, use(end)));
    }

    /**
     * Returns the result of the block whose data sets begin at an index. The result consumes all of them that are still
     * unused.
     */
    private Variable finish(int from, boolean asPairs) {
        List<Variable> own = List.copyOf(dataSets.subList(from, dataSets.size()));
        Variable result = convert(own.get(own.size() - 1), asPairs);
        for (Variable variable : own.subList(0, own.size() - 1)) {
            int choice = random.nextInt(3);
            if (used.contains(variable)) {
                continue;
            } else if (choice == 0 && hasNamedOutputs) {
                write(variable);
            } else if (choice == 1) {
                share(variable);
                result = apply(asPairs ? "mapValues" : "map", List.of(result));
            } else {
                result = apply(asPairs ? "unionPairs" : "union", List.of(result, convert(variable, asPairs)));
            }
        }
        return result;
    }
}
