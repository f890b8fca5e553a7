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
    /** Returns the files of one of the operator's {@linkplain StagedOperator#inputNames inputs}, in the order in which tasks read them. */
    List<ListedFile> files(String input) throws Exception;

    /** Opens the file with an index in {@link #files}. */
    void open(String input, int file, ReadFormat<?> format, Visitor<InputRange> visitor) throws Exception;

    /** Returns the approximate stored size of an input data set, or empty if it has not been computed. */
    OptionalLong bytes(int result) throws Exception;

    /** Returns the total that the tasks of the previous stage have {@linkplain StageTask#count counted}. It is empty in a preview. */
    Optional<Size> measured();

    /** Returns the number of tasks that keeps the cluster busy. It is the same for all small clusters. */
    int parallelism();

    /** Returns the number of partitions that the submitter has asked for, or 0. */
    int fixedPartitions();

    /** Returns the split size in bytes that the submitter has asked for, or 0. */
    long fixedSplitBytes();
}
