package dev.jangada.engine.source;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.staged.StageContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.InputNote;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.engine.shuffle.ResultSegments;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Gives a staged operator the input files and the earlier results. Owned by the attempt's thread, except for
 * {@link #progress}.
 */
public abstract class StageSources implements StageContext {
    protected final TaskEnvironment environment;
    private final Map<Integer, String> steps;
    private double progress;

    protected StageSources(Map<Integer, String> steps, TaskEnvironment environment) {
        this.steps = steps;
        this.environment = environment;
    }

    /** Returns the failure of an attempt whose operator has thrown an exception. */
    protected final TaskException failure(Throwable thrown) throws TaskCancelledException {
        environment.cancellation().check();
        if (thrown instanceof TaskException task) {
            return task;
        } else if (thrown instanceof FormatException
                || (thrown instanceof JobDefinitionException && thrown.getCause() == null)) {
            return new InputException(String.valueOf(thrown.getMessage()));
        }
        return thrown instanceof IOException io
                ? IoFailures.of(io)
                : UserCodeException.of("an operator failed", thrown);
    }

    protected final void open(FileRange part, ReadFormat<?> format, long expectedBytes, Visitor<InputRange> visitor)
            throws Exception {
        try (StorageRange range =
                new StorageRange(part, environment.storage().open(part.path()), environment.cancellation())) {
            range.reportTo(this::note);
            range.prepare(format, expectedBytes);
            try {
                visitor.visit(range);
            } finally {
                range.verify(); // A failure of the storage, or a changed file, explains any other failure.
            }
        }
    }

    /** Receives a note about an input file. Only a task reports it. */
    protected void note(InputNote note) {}

    final String step(int result) {
        return requireNonNull(steps.get(result), "the result was not kept");
    }

    @Override
    public Path scratchDirectory() {
        return environment.workDirectory();
    }

    @Override
    public final synchronized boolean progress(double fraction) {
        try {
            environment.cancellation().check();
        } catch (TaskCancelledException e) {
            return false;
        }
        progress = Math.max(progress, fraction);
        environment.progress().progress(progress);
        return true;
    }

    @Override
    public final int parts(int result) {
        return environment.steps().count(step(result));
    }

    @Override
    public void read(int result, int part, int firstPartition, int partitions, Visitor<Utf8> blocks) throws Exception {
        var wanted = new StepResultParts.Part(step(result), part, firstPartition, partitions);
        try (ResultSegments segments = ResultSegments.open(List.of(wanted), environment.with(ProgressSink.NONE))) {
            segments.visit(block -> {
                try {
                    blocks.visit(Utf8.wrap(block.bytes(), block.valueOffset(), block.valueLength()));
                } catch (Exception e) {
                    throw new VisitorFailure(e);
                }
                return progress(0);
            });
            environment.cancellation().check();
        } catch (VisitorFailure e) {
            throw e.thrown;
        }
    }

    /** Carries an exception of a visitor through the reader. */
    private static final class VisitorFailure extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final Exception thrown;

        VisitorFailure(Exception thrown) {
            super(thrown);
            this.thrown = thrown;
        }
    }
}
