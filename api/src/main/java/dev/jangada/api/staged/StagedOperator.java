package dev.jangada.api.staged;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.text.Utf8;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An operator that runs as a sequence of <i>stages</i>, and plans each one after the one before it has finished. The
 * stages are numbered from 0. Their tasks exchange blocks of bytes, and those of the last stage emit the operator's
 * records.
 *
 * <p>Every planning attempt and every task gets an instance that is as {@code define} has left it. A field therefore
 * does not carry a value from {@link #plan} to a task, or from one stage to the next. The bytes of the plan and of the
 * {@linkplain StagePlan#passing state} do. The job fails if {@code plan} changes a field that the tasks only read.
 *
 * <p>Any attempt can be repeated on another worker, and must then give the same result. {@code LocalRun} checks that.
 *
 * <p>An attempt that throws an exception is retried. A {@link dev.jangada.api.error.JobDefinitionException} or a {@link
 * dev.jangada.api.format.FormatException} fails the job at once.
 */
@Experimental
public interface StagedOperator {
    /** The largest plan, in bytes. The masters replicate it, and send it to every worker. */
    int MAX_PLAN_BYTES = 3 << 20;

    /**
     * Plans the next stage.
     *
     * @param state the {@linkplain StagePlan#passing state} of the previous stage; empty for the first
     * @param planning gives the inputs and the results of earlier stages
     * @return the argument for {@link #stage}, at most {@link #MAX_PLAN_BYTES}
     * @throws Exception to fail the attempt
     */
    byte[] plan(byte[] state, StagePlanning planning) throws Exception;

    /**
     * Decodes a result of {@link #plan}. It is called many times, so it must be fast and do no I/O.
     *
     * @param plan the bytes that {@link #plan} has returned
     * @return the stage
     */
    StagePlan stage(byte[] plan);

    /**
     * Returns a text that differs between instances that compute different results. A resume compares it. An operator
     * needs none if its code and the job's arguments determine its result.
     *
     * @return the text; empty by default
     */
    default String id() {
        return "";
    }

    /**
     * Continues the stages that an operator with another {@link #id} has finished. A resume calls it after the user has
     * changed the operator. No result can be read.
     *
     * @param state the {@linkplain StagePlan#passing state} of the last stage that the other operator has finished
     * @param planning gives the files of the inputs
     * @return empty (the default) unless this operator would have computed the same results in those stages
     * @throws Exception to refuse the resume
     */
    default Optional<Continuation> resume(byte[] state, StagePlanning planning) throws Exception {
        return Optional.empty();
    }

    /**
     * How an operator continues the stages of another one.
     *
     * @param state the state for the next call of {@link #plan}
     * @param reads the finished stages whose results it still needs. The job starts it again if one is gone
     * @param caveat a clause that tells the user why the result may differ from a fresh one, or an empty string
     */
    record Continuation(Utf8 state, Set<Integer> reads, String caveat) {}

    /**
     * Returns the names of the job's inputs whose files the operator reads itself. The default is none.
     *
     * @return names that the submitter gives as {@code NAME=PATH}
     */
    default List<String> inputNames() {
        return List.of();
    }

    /**
     * Reports mistakes before the job's first step, if that is not one of the stages. No result can be read yet.
     *
     * @param planning gives the files of the inputs
     * @throws Exception to fail the attempt
     */
    default void check(StagePlanning planning) throws Exception {}

    /**
     * Returns whether a repeated task writes the same blocks, byte for byte, which the cluster then verifies. An
     * engine that returns false must still write the same information to each partition. Nothing can check that.
     *
     * @return true by default
     */
    default boolean writesSameBytes() {
        return true;
    }

    /**
     * Returns the number under which stages read the data set with this index in {@code runStages}. It is its own
     * inverse.
     *
     * @param index the index of the data set, from 0
     * @return a negative number
     */
    static int resultOfInput(int index) {
        return -1 - index;
    }
}
