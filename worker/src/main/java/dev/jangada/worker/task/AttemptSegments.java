package dev.jangada.worker.task;

import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.StoredResult;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.CheckpointPart;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.shuffle.FetchException;
import dev.jangada.worker.shuffle.RunFileCache;
import dev.jangada.worker.shuffle.SegmentFetcher;
import dev.jangada.worker.shuffle.SegmentSupplier;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Opens the segments that an attempt reads: the map outputs of its step, and the results of earlier steps on workers or
 * in a checkpoint. Reports unreadable segments as lost. Used by the attempt's thread.
 */
final class AttemptSegments implements StepResultParts {
    private final JobRuntime job;
    private final AttemptRef attempt;
    private final AttemptControl control;
    private final AttemptListener listener;
    /** The most recently opened segments, to which a read failure is attributed. */
    private @Nullable CompositeSegments opened;

    private @Nullable SegmentFetcher ofMaps;

    AttemptSegments(JobRuntime job, AttemptRef attempt, AttemptControl control, AttemptListener listener) {
        this.job = job;
        this.attempt = attempt;
        this.control = control;
        this.listener = listener;
    }

    /** Opens the segments of a reduce task. */
    CompositeSegments ofReduce(PhysicalStep plan, long requiredVersion) {
        CompositeSegments segments = new CompositeSegments();
        int maps = job.planned().getMaps();
        if (maps > 0) {
            SegmentFetcher.Request wanted = new SegmentFetcher.Request(attempt, maps, requiredVersion);
            ofMaps = new SegmentFetcher(wanted, job.segments(), control);
            segments.add(ofMaps, 0, maps);
        }
        for (String step : plan.mergedSteps()) {
            int parts = count(step);
            if (parts > 0) {
                segments.add(fetcher(step, attempt.getIndex(), 0, parts), 0, parts);
            }
        }
        opened = segments;
        return segments;
    }

    /** Returns the version of the map output table that the reduce task has read. */
    long consumedVersion() {
        return ofMaps == null ? job.outputs().version() : ofMaps.consumedVersion();
    }

    private SegmentSupplier fetcher(String step, int partition, int from, int parts) {
        SegmentFetcher.Request wanted = new SegmentFetcher.Request(attempt, partition, from, parts, 1);
        return stored(step).isPresent()
                ? new CheckpointSegments(job, step, wanted)
                : new SegmentFetcher(wanted, job.result(step).segments(), control);
    }

    /** Returns the number of parts in a step's result, if that result is read from a checkpoint. */
    private Optional<Integer> stored(String step) {
        return job.description().getStep().getStoredList().stream()
                .filter(result -> result.getStep().equals(step))
                .map(StoredResult::getParts)
                .findFirst();
    }

    /** Opens the whole run file of a part as one segment. */
    CompositeSegments whole(CheckpointPart part) {
        opened = new CompositeSegments().add(fetcher(part.step(), RunFileCache.WHOLE, part.part(), 1), part.part(), 1);
        return opened;
    }

    @Override
    public int count(String step) {
        return stored(step).orElseGet(() -> job.result(step).parts());
    }

    @Override
    public Opened open(List<String> steps, int part) {
        CompositeSegments segments = new CompositeSegments();
        steps.forEach(step -> segments.add(fetcher(step, 0, part, 1), part, 1));
        opened = segments;
        return new Opened() {
            @Override
            public Segment next() throws TaskException, IOException, InterruptedException {
                return segments.next();
            }

            @Override
            public void close() {
                segments.close();
            }
        };
    }

    /** Reports an output as lost, if that is why the attempt failed. */
    void report(Throwable thrown) {
        if (thrown instanceof SegmentUnavailableException e) {
            report(e.mapIndex(), describeProblem(e), reason(e));
        } else if (thrown instanceof CorruptSegmentException e) {
            OptionalInt map = e.mapIndex();
            if (map.isPresent()) {
                report(map.getAsInt(), FetchErrorKind.FETCH_ERROR_KIND_CORRUPT, String.valueOf(e.getMessage()));
            }
        }
    }

    private void report(int segment, FetchErrorKind problem, String cause) {
        CompositeSegments read = opened;
        if (control.isStopped() || read == null) {
            return;
        }
        read.lost(segment, problem, cause).ifPresent(listener::lost);
        if (problem == FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE) {
            // Probe other workers, so that the masters can tell a dead holder from an isolated reader.
            read.unreachableOthers(segment).forEach(listener::lost);
        }
    }

    private static String reason(SegmentUnavailableException e) {
        Throwable cause = e.getCause() instanceof NoSuchFileException missing
                ? FetchException.missing(missing)
                : e.getCause() == null ? e : e.getCause();
        return String.valueOf(cause.getMessage());
    }

    /** Distinguishes an unreachable worker, whose output may still exist, from a missing output. */
    private static FetchErrorKind describeProblem(SegmentUnavailableException e) {
        return e.getCause() instanceof FetchException fetch && !fetch.isGone()
                ? FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE
                : FetchErrorKind.FETCH_ERROR_KIND_MISSING;
    }
}
