package dev.jangada.planner;

import dev.jangada.planner.PlanIdentity.OfEntry;
import dev.jangada.planner.PlanIdentity.Work;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.physical.PhysicalPlan;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.physical.PhysicalPlan.EndOfIteration;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.hash.JobHashes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The {@linkplain PlanIdentity identities} of the entries that a job has reached, and the steps that ran them. Each
 * step passes it to the next. A resume compares it with the new program. Immutable.
 *
 * <p>A new program would have run the same steps if its plan starts with equal entries. It can then continue at the
 * same entry, once the keys in the cursor have the new numbers of their nodes.
 */
public final class PlanHistory {
    /** The history of a job that has not started. */
    public static final PlanHistory EMPTY = new PlanHistory(List.of(), Optional.empty(), List.of());

    /** An entry takes about 150 bytes of the replicated state. The last one also stands for all later entries. */
    private static final int MAX_ENTRIES = 160;

    private static final Work NO_WORK = new Work(0, 0, List.of());

    /** A hash of each {@link OperatorCode.Setting}, and then of the job's traits. */
    private final List<Long> settings;

    /** Empty if the job has not started, or if a release that hashes code in another way has planned a step. */
    private final Optional<KnownFiles> files;

    private final List<Reached> entries;

    /**
     * An entry that the cursor has reached. Steps are counted from 1.
     *
     * @param decided the first step whose planner has entered or passed it
     * @param ran the first step that has run its operators, or 0
     * @param lastRan the last such step
     * @param isGuessed whether its filters may have decided if it runs
     */
    private record Reached(OfEntry identity, int decided, int ran, int lastRan, boolean isGuessed) {}

    /**
     * A difference between the program that has run and a new one.
     *
     * @param step the first step that it affects
     * @param isOfReduces whether the map tasks of that step are not affected
     * @param isIncompatible whether old and new results do not fit together
     * @param reason a clause
     */
    public record Change(int step, boolean isOfReduces, boolean isIncompatible, String reason) {}

    private PlanHistory(List<Long> settings, Optional<KnownFiles> files, List<Reached> entries) {
        this.files = files;
        this.settings = settings;
        this.entries = entries;
    }

    public boolean isEmpty() {
        return settings.isEmpty();
    }

    /** Returns a copy for a job that one task runs as a whole. It has the settings, and no entries. */
    public PlanHistory started(PlanIdentity identity) {
        return isEmpty() ? new PlanHistory(settingsOf(identity), Optional.of(KnownFiles.of(identity)), entries) : this;
    }

    private static List<Long> settingsOf(PlanIdentity identity) {
        return Stream.concat(
                        Stream.of(OperatorCode.Setting.values())
                                .map(setting ->
                                        PlanIdentity.hash(identity.code().of(setting))),
                        Stream.of(identity.ofTraits()))
                .toList();
    }

    /** Returns a copy with the step at a resolved cursor, which has the given number. */
    public PlanHistory with(PlanIdentity identity, PlanCursor cursor, int step) {
        JobGraph graph = identity.graph();
        List<PhysicalPlan.Entry> plan = graph.physicalPlan().entries();
        Set<Integer> operators = graph.operators(cursor).all().collect(Collectors.toSet());
        List<Reached> all = new ArrayList<>(entries);
        int current = Math.min(cursor.entry(), MAX_ENTRIES - 1);
        int reached = current;
        while (cursor.iteration() > 0 && reached < MAX_ENTRIES - 1 && !(plan.get(reached) instanceof EndOfIteration)) {
            reached++;
        }
        while (all.size() <= reached) {
            all.add(new Reached(identityOf(identity, all.size()), step, 0, 0, false));
        }
        for (int i = 0; i < all.size(); i++) {
            Reached entry = all.get(i);
            // The limit of a loop matters once the loop has ended. A broadcast join may run in a later entry's tasks.
            boolean runs = i == current
                    || (i < current && plan.get(i) instanceof EndOfIteration)
                    || (i < current
                            && plan.get(i) instanceof Compute compute
                            && graph.physicalPlan().writesShuffleOutput(compute.node())
                            && operators.contains(graph.number(compute.node())));
            // A loop decides its joins again in each iteration.
            boolean isDecided = entry.decided() == step || cursor.iteration() > 0;
            all.set(
                    i,
                    new Reached(
                            runs && entry.ran() == 0 ? identityOf(identity, i) : entry.identity(),
                            entry.decided(),
                            runs && entry.ran() == 0 ? step : entry.ran(),
                            runs ? step : entry.lastRan(),
                            entry.isGuessed() || (isDecided && graph.hasGuessedFilters())));
        }
        PlanHistory started = started(identity);
        return new PlanHistory(started.settings, started.files, all);
    }

    private static OfEntry identityOf(PlanIdentity identity, int index) {
        if (index < MAX_ENTRIES - 1) {
            return identity.ofEntry(index);
        }
        List<OfEntry> rest = IntStream.range(index, identity.entries())
                .mapToObj(identity::ofEntry)
                .toList();
        List<String> shapes = rest.stream()
                .map(each -> each.context() + " " + each.filters() + " "
                        + each.maps().shape() + " " + each.reduces().shape() + " " + each.stages() + " " + each.keys())
                .toList();
        List<String> code = rest.stream()
                .map(each -> each.maps().code() + " " + each.reduces().code())
                .toList();
        Work work = new Work(PlanIdentity.hash(shapes.toString()), PlanIdentity.hash(code.toString()), List.of());
        return new OfEntry(0, 0, work, NO_WORK, 0, List.of());
    }

    /** Returns a copy that describes the same steps as the work of a new program. */
    public PlanHistory revised(PlanIdentity identity) {
        List<Reached> all = new ArrayList<>();
        for (Reached old : entries.subList(0, Math.min(entries.size(), identity.entries()))) {
            all.add(new Reached(
                    identityOf(identity, all.size()), old.decided(), old.ran(), old.lastRan(), old.isGuessed()));
        }
        return new PlanHistory(settingsOf(identity), Optional.of(KnownFiles.of(identity)), all);
    }

    /**
     * Returns the differences to a new program that affect the recorded steps.
     *
     * @param start the position of the current step, before it was planned
     * @param step the number of the current step
     */
    public List<Change> changes(PlanIdentity identity, PlanCursor start, int step) {
        List<Change> changes = new ArrayList<>();
        List<Long> now = settingsOf(identity);
        OperatorCode.Setting[] kinds = OperatorCode.Setting.values();
        if (files.isEmpty()) {
            changes.add(new Change(
                    1, false, false, "an earlier release, which compares less of the code, has run the job"));
        }
        for (int i = 0; i < kinds.length; i++) {
            if (!now.get(i).equals(settings.get(i))) {
                List<PlanIdentity.Part> shared =
                        kinds[i] == OperatorCode.Setting.SETUP ? identity.sharedFiles() : List.of();
                changes.add(new Change(1, false, false, firstNew(shared).orElse(kinds[i].subject()) + " has changed"));
            }
        }
        if (!now.get(now.size() - 1).equals(settings.get(now.size() - 1))) {
            changes.add(new Change(
                    1, false, true, "the job has gained or lost a loop, expensive functions or its determinism"));
        }
        for (int i = 0; i < entries.size(); i++) {
            Reached old = entries.get(i);
            OfEntry current = i < identity.entries() ? identityOf(identity, i) : null;
            if (current == null
                    || current.context() != old.identity().context()
                    || (old.isGuessed() && current.filters() != old.identity().filters())) {
                changes.add(new Change(old.decided(), false, true, "the job now has other steps from there on"));
                break;
            } else if (old.ran() > 0) {
                compare(identity, i, current, step, changes);
            }
            if (current.stages() != old.identity().stages() && current.stages() != 0) {
                // The operator itself decides whether its finished stages are still valid.
                boolean isUnfinished = start.entry() == i && start.stages().stage() > 0;
                String reason =
                        "the definition of " + identity.site(last(identity.operators(i, false))) + " has changed";
                changes.add(new Change(isUnfinished ? step : old.ran(), false, true, reason));
            }
        }
        return changes;
    }

    /**
     * Returns a change for each step whose Java code may have read a file by itself, because nothing shows whether that
     * file is still the same.
     *
     * @param step the number of the current step
     */
    public List<Change> readsOfFiles(PlanIdentity identity, int step, JobHashes.OfJob readers) {
        String unknown = ", and we cannot tell whether the files that it reads have changed";
        List<Change> changes = new ArrayList<>();
        readers.doubt().ifPresent(why -> changes.add(new Change(1, false, false, "the job " + why + unknown)));
        for (int index = 0; index < identity.entries(); index++) {
            int recorded = Math.min(index, MAX_ENTRIES - 1);
            if (recorded >= entries.size() || entries.get(recorded).ran() == 0) {
                continue;
            }
            for (boolean ofReduces : List.of(false, true)) {
                for (int operator : identity.operators(index, ofReduces)) {
                    Optional<String> reason = readers.operators()
                            .get(operator)
                            .doubt()
                            .map(why -> identity.site(operator) + " " + why + unknown);
                    if (reason.isPresent()) {
                        changes.add(
                                ofReduces && index < MAX_ENTRIES - 1
                                        ? changeOfReduces(index, step, false, reason.get())
                                        : new Change(entries.get(recorded).ran(), false, false, reason.get()));
                    }
                }
            }
        }
        return changes;
    }

    private Change changeOfReduces(int index, int step, boolean isIncompatible, String reason) {
        Reached old = entries.get(index);
        boolean isStaged = old.identity().stages() != 0; // Only its last stage writes its records.
        return new Change(
                isStaged ? old.lastRan() : old.ran(),
                !isStaged && old.ran() == step && index == entries.size() - 1,
                isIncompatible,
                reason);
    }

    private Optional<String> firstNew(List<PlanIdentity.Part> some) {
        return files.flatMap(known -> known.firstNew(some));
    }

    private static int last(List<Integer> operators) {
        return operators.get(operators.size() - 1);
    }

    private void compare(PlanIdentity identity, int index, OfEntry now, int step, List<Change> changes) {
        Reached old = entries.get(index);
        Work maps = old.identity().maps();
        if (now.maps().shape() != maps.shape() || now.maps().code() != maps.code()) {
            changes.add(new Change(
                    old.ran(),
                    false,
                    now.maps().shape() != maps.shape(),
                    reason(maps, now.maps(), identity, identity.operators(index, false))));
        }
        Work reduces = old.identity().reduces();
        if (now.reduces().shape() != reduces.shape() || now.reduces().code() != reduces.code()) {
            changes.add(changeOfReduces(
                    index,
                    step,
                    now.reduces().shape() != reduces.shape(),
                    reason(reduces, now.reduces(), identity, identity.operators(index, true))));
        }
    }

    private String reason(Work before, Work now, PlanIdentity identity, List<Integer> operators) {
        List<Long> shapes =
                before.operators().stream().map(PlanHistory::shapeOf).toList();
        boolean hasSameOperators =
                shapes.equals(now.operators().stream().map(PlanHistory::shapeOf).toList());
        for (int i = 0; i < now.operators().size(); i++) {
            long operator = now.operators().get(i);
            CallSite site = identity.site(operators.get(i));
            if (hasSameOperators && operator != before.operators().get(i)) {
                return "the code of " + site + ", or something that it uses, has changed"
                        + firstNew(identity.classesOf(operators.get(i)))
                                .map(name -> " in " + name)
                                .orElse("");
            } else if (!hasSameOperators && !before.operators().contains(operator)) {
                return "the operator " + site + " is new, or has other parameters, types or code";
            }
        }
        String place = operators.isEmpty()
                ? "the end of a loop or a query"
                : identity.site(last(operators)).toString();
        return before.shape() == now.shape()
                ? "the code of an operator up to " + place + " has changed"
                : "the operators up to " + place + ", their inputs, or the form of their result have changed";
    }

    private static long shapeOf(long operator) {
        return operator >>> Integer.SIZE;
    }

    /** Returns whether the staged operator at a cursor is another one than that which has run its earlier stages. */
    public boolean hasOtherStages(PlanIdentity identity, PlanCursor cursor) {
        return cursor.stages().stage() > 0
                && cursor.entry() < entries.size()
                && identityOf(identity, cursor.entry()).stages()
                        != entries.get(cursor.entry()).identity().stages();
    }

    /**
     * Returns a cursor of the recorded job as one of a new program, whose entries before it must be equal. The result
     * is empty if the new program needs a result that the job has released, or has ended its loop earlier.
     */
    public Optional<PlanCursor> translate(PlanIdentity identity, PlanCursor cursor) {
        Map<Integer, Integer> keys = new HashMap<>();
        for (int i = Math.min(entries.size(), identity.entries()) - 1; i >= 0; i--) {
            List<Integer> old = entries.get(i).identity().keys();
            List<Integer> now = identityOf(identity, i).keys();
            for (int k = 0; k < Math.min(old.size(), now.size()); k++) {
                keys.put(old.get(k), now.get(k));
            }
        }
        PlanCursor next = cursor.movedTo(
                        cursor.entry(), cursor.iteration(), renamed(cursor.results(), keys), cursor.loopOutputs())
                .withCounters(cursor.counters())
                .withJoins(renamed(cursor.joins(), keys))
                .started(cursor.partitions(), identity.graph().fingerprint());
        return Optional.of(next)
                .filter(each -> hasNeededResults(identity.graph(), each) && isWithinLimit(identity.graph(), each));
    }

    private static boolean isWithinLimit(JobGraph graph, PlanCursor cursor) {
        return graph.physicalPlan().entries().stream()
                .skip(cursor.entry())
                .filter(EndOfIteration.class::isInstance)
                .limit(1)
                .allMatch(end ->
                        cursor.iteration() < ((EndOfIteration) end).node().maxIterations());
    }

    private static <V> SortedMap<Integer, V> renamed(Map<Integer, V> values, Map<Integer, Integer> keys) {
        SortedMap<Integer, V> renamed = new TreeMap<>();
        values.forEach((key, value) -> renamed.put(keys.getOrDefault(key, key), value));
        return renamed;
    }

    /**
     * A result that was written for one grouping needs no check, because a job keeps it until that grouping has run.
     */
    private static boolean hasNeededResults(JobGraph graph, PlanCursor cursor) {
        Set<Integer> needed = graph.lifetimes().needed(cursor.entry(), cursor.results());
        for (PhysicalPlan.Entry entry : graph.physicalPlan().entries().subList(0, cursor.entry())) {
            Optional<Node> result = entry instanceof Compute compute
                    ? compute.chain()
                            .end()
                            .filter(end -> compute.chain().target().isEmpty())
                    : Optional.of(entry.node()).filter(loop -> entry instanceof EndOfIteration);
            if (result.map(graph::number)
                    .filter(key -> needed.contains(key) && !cursor.results().containsKey(key))
                    .isPresent()) {
                return false;
            }
        }
        return true;
    }

    /** Encodes this history. */
    public byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            write(settings, out);
            out.writeInt(entries.size());
            for (Reached entry : entries) {
                OfEntry identity = entry.identity();
                for (int step : List.of(entry.decided(), entry.ran(), entry.lastRan())) {
                    out.writeShort(step);
                }
                out.writeBoolean(entry.isGuessed());
                write(List.of(identity.context(), identity.filters(), identity.stages()), out);
                out.writeByte(identity.keys().size());
                for (int key : identity.keys()) {
                    out.writeInt(key);
                }
                for (Work work : entry.ran() > 0 ? List.of(identity.maps(), identity.reduces()) : List.<Work>of()) {
                    out.writeLong(work.shape());
                    out.writeLong(work.code());
                    write(work.operators(), out);
                }
            }
            // An earlier release ignores this end, and drops it when it plans a step.
            if (files.isPresent()) {
                files.get().write(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(List<Long> numbers, DataOutputStream out) throws IOException {
        out.writeByte(numbers.size());
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    /**
     * Decodes a history. An empty array decodes to {@link #EMPTY}.
     *
     * @throws IllegalArgumentException if the bytes are truncated
     */
    public static PlanHistory decode(byte[] bytes) {
        if (bytes.length == 0) {
            return EMPTY;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            List<Long> settings = readNumbers(in);
            List<Reached> entries = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                int decided = in.readUnsignedShort();
                int ran = in.readUnsignedShort();
                int lastRan = in.readUnsignedShort();
                boolean isGuessed = in.readBoolean();
                List<Long> hashes = readNumbers(in);
                List<Integer> keys = new ArrayList<>();
                for (int more = in.readByte(); more > 0; more--) {
                    keys.add(in.readInt());
                }
                Work maps = ran > 0 ? new Work(in.readLong(), in.readLong(), readNumbers(in)) : NO_WORK;
                Work reduces = ran > 0 ? new Work(in.readLong(), in.readLong(), readNumbers(in)) : NO_WORK;
                OfEntry identity = new OfEntry(hashes.get(0), hashes.get(1), maps, reduces, hashes.get(2), keys);
                entries.add(new Reached(identity, decided, ran, lastRan, isGuessed));
            }
            return new PlanHistory(
                    settings, in.available() > 0 ? Optional.of(KnownFiles.read(in)) : Optional.empty(), entries);
        } catch (IOException e) {
            throw new IllegalArgumentException("the history of the plan is truncated", e);
        }
    }

    private static List<Long> readNumbers(DataInputStream in) throws IOException {
        List<Long> numbers = new ArrayList<>();
        for (int left = in.readByte(); left > 0; left--) {
            numbers.add(in.readLong());
        }
        return numbers;
    }
}
