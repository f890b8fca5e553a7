package dev.jangada.api.staged;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.text.Utf8;
import java.nio.file.Path;

/**
 * What a planning attempt or a task provides to a {@link StagedOperator}. Only the thread of the attempt may use it,
 * except where a method says otherwise. Its exceptions tell the cluster what it has to repair, so the attempt fails
 * even if the operator catches one.
 *
 * <p>A <i>result</i> is the output of an earlier stage, and has the number of that stage. It has one <i>part</i> for
 * each task, and each part has the same partitions. An input data set is a result too, with the number
 * {@link StagedOperator#resultOfInput}. It has one partition, with a block for each record.
 */
@Experimental
public interface StageContext {
    /**
     * Returns a directory for temporary files. A worker deletes it after the attempt, also after a crash.
     *
     * @return an existing directory
     */
    Path scratchDirectory();

    /**
     * Reports progress, and restarts the attempt's timeout. Any thread may call this.
     *
     * @param fraction the completed share of the attempt, from 0 to 1
     * @return false if the attempt has been cancelled
     */
    boolean progress(double fraction);

    /**
     * Returns the number of parts of a result. It is at least 1.
     *
     * @param result the number of a stage or an input
     * @return the number of tasks that wrote it
     */
    int parts(int result);

    /**
     * Reads the blocks in some partitions of a part, in the order in which they were written.
     *
     * @param result the previous stage, a stage that it has {@linkplain StagePlan#keeping kept}, or an input
     * @param part from 0 to {@code parts(result) - 1}
     * @param firstPartition the first partition to read, from 0
     * @param partitions the number of partitions to read
     * @param blocks receives each block
     * @throws Exception if the data cannot be read, or the visitor throws
     */
    void read(int result, int part, int firstPartition, int partitions, Visitor<Utf8> blocks) throws Exception;

    /**
     * Reads one partition of all parts of a result, in the order of the parts.
     *
     * @param result the previous stage, a stage that it has kept, or an input
     * @param partition the partition, from 0
     * @param blocks receives each block
     * @throws Exception if the data cannot be read, or the visitor throws
     */
    default void readPartition(int result, int partition, Visitor<Utf8> blocks) throws Exception {
        for (int part = 0; part < parts(result); part++) {
            read(result, part, partition, 1, blocks);
        }
    }

    /**
     * Receives values that are valid only during the call.
     *
     * @param <T> the type of the values
     */
    @FunctionalInterface
    interface Visitor<T> {
        /**
         * Receives one value.
         *
         * @param value the value
         * @throws Exception to end the call that passes the values
         */
        void visit(T value) throws Exception;
    }
}
