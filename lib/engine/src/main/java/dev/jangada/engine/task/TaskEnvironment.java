package dev.jangada.engine.task;

import dev.jangada.data.PartCache;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import java.nio.file.Path;

/**
 * Provides a task attempt with the resources of its worker.
 *
 * @param workDirectory an existing directory for this attempt alone; run files end up here
 * @param memoryBytes about how much heap the attempt's buffers may take; at least {@value #MIN_MEMORY} are used
 * @param storage where the input is read
 * @param output where parts are written
 * @param progress told how far the attempt is
 * @param cancellation asked whether to go on
 * @param skipMode which records to leave out
 * @param steps what earlier steps of the job have left
 * @param cache where parts of named data sets are kept
 */
public record TaskEnvironment(
        Path workDirectory,
        long memoryBytes,
        Storage storage,
        OutputArea output,
        ProgressSink progress,
        CancellationCheck cancellation,
        SkipMode skipMode,
        StepResultParts steps,
        PartCache cache) {

    /** The least memory that a task works with, whatever its budget. */
    public static final long MIN_MEMORY = 64 << 10;

    /** Leaves out no record, in the first step of a job. */
    public TaskEnvironment(
            Path workDirectory,
            long memoryBytes,
            Storage storage,
            OutputArea output,
            ProgressSink progress,
            CancellationCheck cancellation) {
        this(
                workDirectory,
                memoryBytes,
                storage,
                output,
                progress,
                cancellation,
                SkipMode.OFF,
                StepResultParts.NONE,
                PartCache.NONE);
    }

    /** The same with another place for parts. */
    public TaskEnvironment with(OutputArea parts) {
        return new TaskEnvironment(
                workDirectory, memoryBytes, storage, parts, progress, cancellation, skipMode, steps, cache);
    }

    /** The same for a job that has taken steps. */
    public TaskEnvironment with(StepResultParts earlier) {
        return new TaskEnvironment(
                workDirectory, memoryBytes, storage, output, progress, cancellation, skipMode, earlier, cache);
    }
}
