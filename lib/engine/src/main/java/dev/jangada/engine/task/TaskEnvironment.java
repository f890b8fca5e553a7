package dev.jangada.engine.task;

import dev.jangada.data.PartCache;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import java.nio.file.Path;

/**
 * The resources that a worker provides to a task attempt.
 *
 * @param workDirectory an existing directory for this attempt's run files
 * @param memoryBytes the approximate heap budget for buffers; at least {@value #MIN_MEMORY} bytes are used
 * @param storage the storage from which input is read
 * @param output the area to which output parts are written
 * @param progress receives the attempt's progress
 * @param cancellation tells the attempt when to stop
 * @param skipMode the records to skip
 * @param steps the results of earlier steps
 * @param cache the cache for parts of named data sets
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

    /** The minimum buffer size of a task, regardless of its budget. */
    public static final long MIN_MEMORY = 64 << 10;

    /** Creates an environment without skipped records, earlier steps or a cache. */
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

    /** Returns a copy with another budget for buffers. */
    public TaskEnvironment withMemory(long bytes) {
        return new TaskEnvironment(
                workDirectory, bytes, storage, output, progress, cancellation, skipMode, steps, cache);
    }

    /** Returns a copy with another output area. */
    public TaskEnvironment with(OutputArea parts) {
        return new TaskEnvironment(
                workDirectory, memoryBytes, storage, parts, progress, cancellation, skipMode, steps, cache);
    }

    /** Returns a copy with the results of earlier steps. */
    public TaskEnvironment with(StepResultParts earlier) {
        return new TaskEnvironment(
                workDirectory, memoryBytes, storage, output, progress, cancellation, skipMode, earlier, cache);
    }

    /** Returns a copy that reports its progress elsewhere. */
    public TaskEnvironment with(ProgressSink other) {
        return new TaskEnvironment(
                workDirectory, memoryBytes, storage, output, other, cancellation, skipMode, steps, cache);
    }

    /** Returns a copy with another cancellation check. */
    public TaskEnvironment cancelledBy(CancellationCheck other) {
        return new TaskEnvironment(
                workDirectory, memoryBytes, storage, output, progress, other, skipMode, steps, cache);
    }
}
