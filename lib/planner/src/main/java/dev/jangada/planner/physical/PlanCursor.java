package dev.jangada.planner.physical;

import dev.jangada.planner.shuffle.Shuffle;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The progress of a job through its physical plan. Each step passes the encoded cursor to the next one. The masters
 * store it without interpreting it. Immutable.
 *
 * @param partitions the number of reduce tasks that the user or the size of the input asks for, or 0 before the job
 *     starts
 * @param slots the number of slots for which an adaptive job is planned, or 0 if the number of reduce tasks is fixed
 * @param versions the pinned version of each named data set that the job reads
 * @param fingerprint the fingerprint of the graph when the job started, or 0 before that
 * @param entry the index of the next entry of the {@link PhysicalPlan}
 * @param iteration the number of completed iterations of the current loop
 * @param results the producing step of each result that is still needed, by node number
 * @param loopOutputs the steps whose results each sink inside a loop will write, by sink index
 * @param counters the user counters of the current iteration, for the stop conditions
 * @param joins the strategy of each join that has not finished, by node number
 * @param stages the progress within a staged operator
 */
public record PlanCursor(
        int partitions,
        int slots,
        SortedMap<String, Long> versions,
        int fingerprint,
        int entry,
        int iteration,
        SortedMap<Integer, String> results,
        SortedMap<Integer, List<String>> loopOutputs,
        SortedMap<String, Long> counters,
        SortedMap<Integer, JoinChoice> joins,
        StageCursor stages) {
    /** The cursor of a job that has not started. */
    public static final PlanCursor START = new PlanCursor(
            0,
            0,
            Collections.emptySortedMap(),
            0,
            0,
            0,
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            StageCursor.START);

    private static final byte VERSION = 1;

    /** Leaves room for workers that join later, and gives all small clusters the same partitions. */
    private static final int MIN_PARALLELISM = 16;

    /**
     * Small tasks combine fewer records, and a loop pays for that in every iteration. With 16 tasks on two cores,
     * PageRank took 1.3 times as long.
     */
    private static final int SMALL_LOOP_PARALLELISM = 4;

    /** Limits the cost of nearly empty partitions for a small job on a large cluster. */
    private static final int MAX_PARALLELISM = 1_024;

    /** Copies the maps. */
    public PlanCursor {
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
        results = Collections.unmodifiableSortedMap(new TreeMap<>(results));
        loopOutputs = Collections.unmodifiableSortedMap(new TreeMap<>(loopOutputs));
        counters = Collections.unmodifiableSortedMap(new TreeMap<>(counters));
        joins = Collections.unmodifiableSortedMap(new TreeMap<>(joins));
    }

    /**
     * Returns a copy with the values that are fixed when the job starts.
     *
     * @param reduces the number of reduce partitions
     * @param graph the fingerprint of the graph
     */
    public PlanCursor started(int reduces, int graph) {
        return new PlanCursor(
                reduces, slots, versions, graph, entry, iteration, results, loopOutputs, counters, joins, stages);
    }

    /** Returns a copy for an adaptive job that is planned for the given number of slots. */
    public PlanCursor adaptive(int planned) {
        return with(planned, versions, counters, joins);
    }

    /** Returns whether the reduce tasks of each step follow its measured size. */
    public boolean isAdaptive() {
        return slots > 0;
    }

    /** Returns the number of reduce tasks that a step of an adaptive job aims for. */
    public int parallelism() {
        return Math.max(MIN_PARALLELISM, Math.min(MAX_PARALLELISM, slots));
    }

    /** Like {@link #parallelism}, for a job with a loop. */
    public int loopParallelism() {
        return slots <= MIN_PARALLELISM ? SMALL_LOOP_PARALLELISM : parallelism();
    }

    /** Returns the number of partitions of a shuffle. If they can be coalesced, they make whole waves of tasks. */
    public int partitions(Shuffle shuffle) {
        if (!isAdaptive() || !shuffle.canCoalesce()) {
            return shuffle.partitions(partitions);
        }
        int wave = parallelism();
        return slots >= wave && partitions % slots == 0 ? partitions : (partitions + wave - 1) / wave * wave;
    }

    /** Returns a copy with the given versions of named data sets. */
    public PlanCursor withVersions(SortedMap<String, Long> pinned) {
        return with(slots, pinned, counters, joins);
    }

    /** Returns a copy with the given counters. */
    public PlanCursor withCounters(SortedMap<String, Long> now) {
        return with(slots, versions, now, joins);
    }

    /** Returns a copy with the given strategies of joins. */
    public PlanCursor withJoins(SortedMap<Integer, JoinChoice> choices) {
        return with(slots, versions, counters, choices);
    }

    private PlanCursor with(
            int slots,
            SortedMap<String, Long> versions,
            SortedMap<String, Long> counters,
            SortedMap<Integer, JoinChoice> joins) {
        return new PlanCursor(
                partitions,
                slots,
                versions,
                fingerprint,
                entry,
                iteration,
                results,
                loopOutputs,
                counters,
                joins,
                stages);
    }

    /** Returns a copy at another stage. */
    public PlanCursor withStages(StageCursor at) {
        return new PlanCursor(
                partitions, slots, versions, fingerprint, entry, iteration, results, loopOutputs, counters, joins, at);
    }

    /** Returns a copy with the strategy of one more join. */
    PlanCursor withJoin(int node, JoinChoice choice) {
        SortedMap<Integer, JoinChoice> choices = new TreeMap<>(joins);
        choices.put(node, choice);
        return withJoins(choices);
    }

    /** Returns a copy that points at another entry and has no counters. */
    public PlanCursor movedTo(
            int entry, int iterations, SortedMap<Integer, String> results, SortedMap<Integer, List<String>> outputs) {
        return new PlanCursor(
                partitions,
                slots,
                versions,
                fingerprint,
                entry,
                iterations,
                results,
                outputs,
                Collections.emptySortedMap(),
                joins,
                stages);
    }

    /** Encodes this cursor. */
    public byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeInt(slots);
            out.writeInt(partitions);
            out.writeInt(fingerprint);
            out.writeInt(entry);
            out.writeInt(iteration);
            out.writeInt(results.size());
            for (var each : results.entrySet()) {
                out.writeInt(each.getKey());
                out.writeUTF(each.getValue());
            }
            out.writeInt(loopOutputs.size());
            for (var each : loopOutputs.entrySet()) {
                out.writeInt(each.getKey());
                out.writeInt(each.getValue().size());
                for (String step : each.getValue()) {
                    out.writeUTF(step);
                }
            }
            write(counters, out);
            write(versions, out);
            out.writeInt(joins.size());
            for (var each : joins.entrySet()) {
                out.writeInt(each.getKey());
                each.getValue().write(out);
            }
            stages.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a cursor. An empty array decodes to {@link #START}.
     *
     * @throws IllegalArgumentException if the bytes are malformed or have an unknown version
     */
    public static PlanCursor decode(byte[] bytes) {
        if (bytes.length == 0) {
            return START;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            byte version = in.readByte();
            if (version != VERSION) {
                throw new IllegalArgumentException("the plan cursor has unknown version " + version);
            }
            int slots = in.readInt();
            int partitions = in.readInt();
            int fingerprint = in.readInt();
            int entry = in.readInt();
            int iteration = in.readInt();
            SortedMap<Integer, String> results = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                results.put(in.readInt(), in.readUTF());
            }
            SortedMap<Integer, List<String>> loopOutputs = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                List<String> steps = new ArrayList<>();
                loopOutputs.put(in.readInt(), steps);
                for (int more = in.readInt(); more > 0; more--) {
                    steps.add(in.readUTF());
                }
            }
            SortedMap<String, Long> counts = read(in);
            SortedMap<String, Long> versions = read(in);
            SortedMap<Integer, JoinChoice> joins = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                joins.put(in.readInt(), JoinChoice.read(in));
            }
            StageCursor stages = StageCursor.read(in);
            if (in.available() > 0) {
                throw new IllegalArgumentException("the plan cursor has " + in.available() + " bytes too many");
            }
            return new PlanCursor(
                    partitions,
                    slots,
                    versions,
                    fingerprint,
                    entry,
                    iteration,
                    results,
                    loopOutputs,
                    counts,
                    joins,
                    stages);
        } catch (IOException e) {
            throw new IllegalArgumentException("the plan cursor is truncated", e);
        }
    }

    private static void write(SortedMap<String, Long> numbers, DataOutputStream out) throws IOException {
        out.writeInt(numbers.size());
        for (var each : numbers.entrySet()) {
            out.writeUTF(each.getKey());
            out.writeLong(each.getValue());
        }
    }

    private static SortedMap<String, Long> read(DataInputStream in) throws IOException {
        SortedMap<String, Long> numbers = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            numbers.put(in.readUTF(), in.readLong());
        }
        return numbers;
    }
}
