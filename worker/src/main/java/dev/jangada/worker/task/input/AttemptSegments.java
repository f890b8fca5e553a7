package dev.jangada.worker.task.input;

import dev.jangada.engine.shuffle.ReduceInput;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.StepCache;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.shuffle.FetchException;
import dev.jangada.worker.shuffle.SegmentFetcher;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Opens the segments that an attempt reads: the map outputs of its step, and the results of earlier steps on workers or
 * in a checkpoint. Reports unreadable segments as lost. Used by the attempt's thread.
 */
public final class AttemptSegments implements StepResultParts {
    private final JobRuntime job;
    private final AttemptRef attempt;
    private final AttemptControl control;
    private final AttemptListener listener;
    /** All segments that the attempt has opened, by their first number. Each number identifies one output. */
    private final TreeMap<Integer, CompositeSegments> opened = new TreeMap<>();

    private final List<SegmentFetcher> ofMaps = new ArrayList<>();
    private Optional<CompositeSegments> ofReduce = Optional.empty();

    public AttemptSegments(JobRuntime job, AttemptRef attempt, AttemptControl control, AttemptListener listener) {
        this.job = job;
        this.attempt = attempt;
        this.control = control;
        this.listener = listener;
    }

    /** Opens the segments of a reduce task. */
    public CompositeSegments ofReduce(PhysicalStep plan, ReduceInput input, long requiredVersion) {
        CompositeSegments segments = start();
        ofReduce = Optional.of(segments);
        int probeOutputs = job.planned().getSizing().getProbeOutputs();
        for (ReduceInput.Outputs some : input.outputs(plan, job.planned().getMaps(), probeOutputs, this)) {
            if (some.step().isPresent()) {
                segments.add(fetcher(some.step().get(), input, some.from(), some.count()), some.from(), some.count());
            } else {
                segments.add(mapFetcher(input, some.from(), some.count(), requiredVersion), some.from(), some.count());
            }
        }
        return segments;
    }

    /** Returns whether this is a reduce task that lacks some segments. The engine reduces nothing until it has all. */
    public boolean isFetching() {
        return ofReduce.filter(CompositeSegments::hasMore).isPresent();
    }

    /** Opens one partition of all map outputs. */
    public CompositeSegments ofPartition(int partition, long requiredVersion) {
        int maps = job.planned().getMaps();
        return maps == 0
                ? start()
                : start().add(mapFetcher(ReduceInput.of(partition), 0, maps, requiredVersion), 0, maps);
    }

    private SegmentFetcher mapFetcher(ReduceInput input, int from, int maps, long requiredVersion) {
        SegmentFetcher.Request wanted = new SegmentFetcher.Request(
                attempt, input.firstPartition(), input.partitions(), from, maps, requiredVersion);
        SegmentFetcher fetcher = new SegmentFetcher(wanted, job.segments(), control);
        ofMaps.add(fetcher);
        return fetcher;
    }

    private CompositeSegments start() {
        int first = opened.isEmpty()
                ? 0
                : opened.lastKey() + opened.lastEntry().getValue().count();
        CompositeSegments segments = new CompositeSegments(first);
        opened.put(first, segments);
        return segments;
    }

    /** Returns the version of the map output table that the reduce task has read. */
    public long consumedVersion() {
        return ofMaps.stream().mapToLong(SegmentFetcher::consumedVersion).min().orElseGet(job.outputs()::version);
    }

    private SegmentFetcher fetcher(String step, ReduceInput input, int from, int parts) {
        SegmentFetcher.Request wanted =
                new SegmentFetcher.Request(attempt, input.firstPartition(), input.partitions(), from, parts, 1);
        return new SegmentFetcher(wanted, job.result(step).segments(), control);
    }

    @Override
    public int count(String step) {
        return job.result(step).parts();
    }

    @Override
    public StepCache cache() {
        return job.cache();
    }

    @Override
    public Opened open(List<Part> parts) {
        CompositeSegments segments = start();
        for (Part part : parts) {
            ReduceInput range = new ReduceInput(part.firstPartition(), part.partitions(), 0, 1);
            segments.add(fetcher(part.step(), range, part.index(), 1), part.index(), 1);
        }
        return segments;
    }

    /** Reports an output as lost, if that is why the attempt failed. */
    public void report(Throwable thrown) {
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
        Map.Entry<Integer, CompositeSegments> entry = opened.floorEntry(segment);
        if (control.isStopped() || entry == null) {
            return;
        }
        CompositeSegments read = entry.getValue();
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
