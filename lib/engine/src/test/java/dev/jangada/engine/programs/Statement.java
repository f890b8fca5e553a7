package dev.jangada.engine.programs;

import java.util.List;

/** One line of a random program. Data sets and broadcast variables are identified by number. */
sealed interface Statement {

    /** Defines a data set by reading an input. */
    record Read(int result, Source source, String input) implements Statement {}

    /** Defines a data set from one or two others. */
    record Apply(int result, Operation operation, List<Integer> operands, Formula formula) implements Statement {}

    /** Defines a broadcast variable from a data set. */
    record Share(int result, Sharing sharing, int operand) implements Statement {}

    /** Writes a data set. The formula names the outputs of {@link Writing#BY_FUNCTION}. */
    record Write(Writing writing, int operand, Formula formula) implements Statement {}

    /**
     * Defines a data set by a loop. In the body, variable {@code result + 1} is the input and {@code result + 2} is the
     * iteration number.
     */
    record Loop(int result, int start, int rounds, List<Statement> body, int end) implements Statement {
        int input() {
            return result + 1;
        }

        int number() {
            return result + 2;
        }
    }

    /** Ends the loop when the sum of two counters satisfies {@link Formula#isEnough}. */
    record UntilCounted(int counter, int other) implements Statement {}

    /** Ends the loop when a broadcast variable satisfies {@link Formula#isEnough}. */
    record UntilValue(int value) implements Statement {}

    /** The API methods that read an input. */
    enum Source {
        TEXT,
        NUMBERED_TEXT,
        TSV,
        FIXED,
        DOCUMENTS,
        GENERATE,
        OF
    }

    /**
     * The methods that create broadcast variables. Each variable is reduced to a sum of all numbers or of one word's
     * numbers.
     */
    enum Sharing {
        FOLD,
        LIST,
        LIST_OF_VALUES,
        MAP
    }

    /** The API methods that write an output. */
    enum Writing {
        NAMED,
        BY_FUNCTION,
        TEXT,
        KEYS,
        VALUES,
        DISCARD
    }
}
