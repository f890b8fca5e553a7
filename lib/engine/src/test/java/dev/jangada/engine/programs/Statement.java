package dev.jangada.engine.programs;

import java.util.List;

/** One line of a random program. Data sets and shared values are variables with numbers. */
sealed interface Statement {

    /** Defines a data set by reading an input. */
    record Read(int result, Source source, String input) implements Statement {}

    /** Defines a data set from one or two others. */
    record Apply(int result, Operation operation, List<Integer> operands, Formula formula) implements Statement {}

    /** Defines a shared value from a data set. */
    record Share(int result, Sharing sharing, int operand) implements Statement {}

    /** Writes a data set. The formula names the outputs of {@link Writing#BY_FUNCTION}. */
    record Write(Writing writing, int operand, Formula formula) implements Statement {}

    /**
     * Defines a data set by a loop. The body sees the input of a round as variable {@code result + 1}, and its number as {@code
     * result + 2}.
     */
    record Loop(int result, int start, int rounds, List<Statement> body, int end) implements Statement {
        int input() {
            return result + 1;
        }

        int number() {
            return result + 2;
        }
    }

    /** Ends the loop after a round in which the sum of two counters {@link Formula#isEnough is enough}. */
    record UntilCounted(int counter, int other) implements Statement {}

    /** Ends the loop after a round in which a shared value {@link Formula#isEnough is enough}. */
    record UntilValue(int value) implements Statement {}

    /** The methods that read. */
    enum Source {
        TEXT,
        NUMBERED_TEXT,
        TSV,
        FIXED,
        DOCUMENTS,
        GENERATE,
        OF
    }

    /** The methods that make shared values. Each value is reduced to a sum: of all numbers, or of those of one word. */
    enum Sharing {
        FOLD,
        LIST,
        LIST_OF_VALUES,
        MAP
    }

    /** The methods that write. */
    enum Writing {
        NAMED,
        BY_FUNCTION,
        TEXT,
        KEYS,
        VALUES,
        DISCARD
    }
}
