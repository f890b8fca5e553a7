package dev.jangada.api.staged;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The context in which a stage is planned. Nothing in it depends on faults or on the worker.
 *
 * <p>{@code jangada plan} plans stages without running them. Such a preview ends at the first plan that reads a result.
 */
@Experimental
public interface StagePlanning extends StageContext {
    /**
     * Returns the files of one of the operator's {@linkplain StagedOperator#inputNames inputs}, in the order in which
     * tasks read them.
     *
     * @param input the name of the input
     * @return the name and size of each file
     * @throws Exception if the input cannot be listed
     */
    List<ListedFile> files(String input) throws Exception;

    /**
     * Opens the file with an index in {@link #files}.
     *
     * @param input the name of the input
     * @param file the index of the file
     * @param format the format of the file
     * @param visitor receives the whole file
     * @throws Exception if the data cannot be read, or the visitor throws
     */
    void open(String input, int file, ReadFormat<?> format, Visitor<InputRange> visitor) throws Exception;

    /**
     * Returns the approximate stored size of an input data set, or empty if it has not been computed.
     *
     * @param result the number of the input
     * @return the size in bytes
     * @throws Exception if the size cannot be read
     */
    OptionalLong bytes(int result) throws Exception;

    /**
     * Returns the total that the tasks of the previous stage have {@linkplain StageTask#count counted}. It is empty in
     * a preview.
     *
     * @return the output of the previous stage, or zero before the first
     */
    Optional<Size> measured();

    /**
     * Returns the number of tasks that keeps the cluster busy. It is the same for all small clusters.
     *
     * @return a positive number
     */
    int parallelism();

    /**
     * Returns the number of partitions that the submitter has asked for, or 0.
     *
     * @return the value of {@code --reduce-tasks}
     */
    int fixedPartitions();

    /**
     * Returns the split size in bytes that the submitter has asked for, or 0.
     *
     * @return the value of {@code --split-size}
     */
    long fixedSplitBytes();
}
