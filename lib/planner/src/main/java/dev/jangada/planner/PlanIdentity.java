package dev.jangada.planner;

import dev.jangada.common.Checksums;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.ResultFormat;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.join.ReduceSideJoin;
import dev.jangada.planner.physical.PhysicalPlan;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.physical.PhysicalPlan.EndOfIteration;
import dev.jangada.planner.physical.PhysicalPlan.Entry;
import dev.jangada.planner.physical.PhysicalPlan.ReadWindow;
import dev.jangada.planner.physical.PhysicalPlan.ShuffleSide;
import dev.jangada.planner.physical.PhysicalPlan.ShuffleTarget;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import dev.jangada.planner.transform.TypeSignature;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.hash.JobHashes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Identifies each stored result of a job by what produces it: its inputs, operators, code and options. Nothing that
 * comes after a result is part of its identity, apart from the form in which the next step needs it. A resume compares
 * the identities of the entries of the physical plan, and a cache names its files after those of chains of operators.
 * Not thread-safe.
 *
 * <p>A held job stores these hashes, so a release that computes them differently cannot resume its work.
 */
public final class PlanIdentity {
    /** A result holds hashes of only so many operators, to name the one that has changed. */
    private static final int MAX_NAMED_OPERATORS = 12;

    private final JobGraph graph;
    private final OperatorCode code;
    private final NodeTable nodes;
    private final PhysicalPlan plan;
    private final List<CallSite> sites;

    /** The index of the entry that produces each stored node. */
    private final IdentityHashMap<Node, Integer> producers = new IdentityHashMap<>();

    /**
     * The identity of what the map tasks, or the reduce tasks, of an entry do.
     *
     * @param shape covers all that decides whether two results fit together: operators, types, keys and partitions
     * @param code covers the functions
     * @param operators for some operators, a short hash of the shape in the upper half, and of the code in the lower
     */
    record Work(long shape, long code, List<Long> operators) {}

    /**
     * The identity of an entry.
     *
     * @param context covers all that decides whether the entry runs as a step
     * @param filters covers the filters on both sides of its join, which rarely decide that
     * @param stages covers the id of its staged operator; 0 if it has none
     * @param keys the keys in a cursor that belong to the entry. They depend on the numbers of nodes, so they may
     *     differ between equal entries
     */
    record OfEntry(long context, long filters, Work maps, Work reduces, long stages, List<Integer> keys) {}

    /** One thing that a cached result depends on. {@code subject} names it in a sentence. */
    public record Part(String subject, String hash) {}

    /**
     * The identity of the records that one branch of a step computes from a unit of its input.
     *
     * @param version the user's version, or an empty string
     * @param doubt a clause that says what may affect the records although no part covers it
     * @param lines the calls of the operators, with their lines
     */
    public record OfChain(List<Part> parts, String version, Optional<String> doubt, String lines) {}

    public PlanIdentity(JobGraph graph, OperatorCode code) {
        this.graph = graph;
        this.code = code;
        this.nodes = graph.nodeTable();
        this.plan = graph.physicalPlan();
        this.sites = graph.callSites();
        for (int i = 0; i < plan.entries().size(); i++) {
            Entry entry = plan.entries().get(i);
            if (entry instanceof Compute || entry instanceof EndOfIteration) {
                producers.put(entry.node(), i);
            }
            if (entry instanceof Compute compute) {
                int index = i;
                compute.chain().end().ifPresent(end -> producers.put(end, index));
            }
        }
    }

    public JobGraph graph() {
        return graph;
    }

    OperatorCode code() {
        return code;
    }

    /**
     * Hashes what is fixed when a job is submitted, so that it cannot change even if the job starts again: the data
     * sets that it loads and saves, whether it has an output, and the types of an output that is not a directory of
     * files.
     */
    public static int ofSubmission(JobGraph graph) {
        boolean isTyped = graph.output().destination() == Destination.DATA_SET
                || graph.output().format() instanceof ResultFormat;
        return List.of(
                        new TreeSet<>(graph.inputNames().withLoaded(List.of())),
                        graph.writes(),
                        graph.traits().saveTarget().map(target -> target.name() + " " + target.appends()),
                        graph.outputTypes().filter(types -> isTyped).map(PlanIdentity::describe))
                .toString()
                .hashCode();
    }

    /** Hashes the properties of the whole job that decide how its steps are divided into tasks. */
    long ofTraits() {
        return hash(graph.deterministic() + " " + graph.traits().expensiveFunctions() + " " + graph.iterates());
    }

    /** Returns the number of entries. The last one stands for the step that only writes the outputs. */
    int entries() {
        return plan.entries().size() + 1;
    }

    OfEntry ofEntry(int index) {
        Description maps = new Description();
        Description reduces = new Description();
        describe(index, maps, reduces);
        if (index == plan.entries().size()) {
            return new OfEntry(hash("output"), 0, maps.finish(), reduces.finish(), 0, List.of());
        }
        Entry entry = plan.entries().get(index);
        Optional<Node.Grouping> fed = fedJoin(entry);
        List<Integer> keys = new ArrayList<>(List.of(plan.loopAt(index), nodes.number(entry.node())));
        boolean writesOutput =
                entry instanceof Compute compute && compute.chain().end().isEmpty();
        // The negative number of no node keeps the positions of the keys.
        keys.add(writesOutput || entry instanceof EndOfIteration ? BroadcastValue.NO_LOOP : graph.resultKey(entry));
        keys.add(fed.map(nodes::number).orElse(BroadcastValue.NO_LOOP));
        Optional<Node.Grouping> join =
                plan.grouping(entry.node()).filter(each -> Join.valueJoin(each).isPresent());
        return new OfEntry(
                hash(context(index) + join.map(each -> outline(each, false))),
                hash(join.map(each -> outline(each, true)).toString()),
                maps.finish(),
                reduces.finish(),
                entry.node() instanceof Node.Staged staged ? hash(staged.id()) | 1 : 0,
                keys);
    }

    /** Returns the operators of the map tasks or of the reduce tasks of an entry, in the order of their hashes. */
    List<Integer> operators(int index, boolean ofReduces) {
        Description maps = new Description();
        Description reduces = new Description();
        describe(index, maps, reduces);
        return (ofReduces ? reduces : maps).operators;
    }

    private Optional<Node.Grouping> fedJoin(Entry entry) {
        return entry instanceof Compute compute
                ? compute.chain().target().map(ShuffleTarget::grouping).filter(Join::isJoin)
                : Optional.empty();
    }

    private String context(int index) {
        Entry entry = plan.entries().get(index);
        String kind;
        if (entry instanceof ShuffleSide side) {
            kind = "side " + side.side() + " " + side.phase();
        } else if (entry instanceof ReadWindow read) {
            kind = "window " + read.window().number() + " " + nodes.limit(read.node());
        } else if (entry instanceof EndOfIteration end) {
            kind = "loop " + end.node().conditions().size() + " " + end.first() + " "
                    + source(end.node().input()) + source(end.node().result())
                    + graph.lifetimes().sinksOf(end.node()).stream()
                            .map(sink -> sink + source(graph.sinks().get(sink).input()))
                            .toList();
        } else {
            // A broadcast join that feeds a grouping has no step.
            kind = "compute "
                    + (plan.grouping(entry.node()).flatMap(Join::valueJoin).isPresent()
                            && plan.writesShuffleOutput(entry.node()));
        }
        return kind + " " + (plan.loopAt(index) != BroadcastValue.NO_LOOP);
    }

    /** Describes all from which the strategy of a join follows, other than the sizes of its sources. */
    private String outline(Node.Grouping join, boolean withFilters) {
        StringBuilder text = new StringBuilder(shuffle(join));
        for (JoinSide side : Join.valueJoin(join).isPresent() ? List.of(JoinSide.values()) : List.<JoinSide>of()) {
            text.append(plan.mayBroadcast(join, side)).append(plan.isLoopInvariant(join, side));
            text.append(outline(side.of(join).pairs(), withFilters, false));
        }
        return text.toString();
    }

    private String outline(Node node, boolean withFilters, boolean isFiltered) {
        if (plan.isOrigin(node) && !plan.writesShuffleOutput(node)) {
            boolean hasFilter = isFiltered
                    || (node instanceof Node.Read read
                            && read.source() instanceof SourceKind.Files files
                            && files.format().isFiltered());
            return (isStored(node) ? source(node) : node.id()) + (withFilters && hasFilter ? " filtered;" : ";");
        }
        boolean isFeeder = plan.isOrigin(node);
        boolean filters = !isFeeder
                && (isFiltered
                        || (node instanceof Node.Transformed step && step.transform() instanceof Transform.Filter));
        String inputs = node.inputs().stream()
                .map(input -> outline(input, withFilters, filters))
                .collect(Collectors.joining());
        return isFeeder && node instanceof Node.Grouping feeder
                ? "feeder " + feeder.spec().combiner().isPresent() + "(" + inputs + ")"
                : inputs;
    }

    private boolean isStored(Node node) {
        return plan.isOrigin(node) && (!(node instanceof Node.Read) || plan.isMaterialized(node));
    }

    /** Names a stored node after the entry that produces it. */
    private String source(Node node) {
        return node instanceof Node.IterationInput input
                ? "loop from " + source(input.start())
                : "entry " + producers.get(node) + " " + plan.isSortedByReader(node) + ";";
    }

    private void describe(int index, Description maps, Description reduces) {
        if (index == plan.entries().size()) {
            maps.addBroadcasts(Integer.MAX_VALUE);
            for (int sink = 0; sink < graph.sinks().size(); sink++) {
                maps.addInput(graph.sinks().get(sink).input());
                maps.addOperator(nodes.all().size() + sink);
            }
            return;
        }
        Entry entry = plan.entries().get(index);
        maps.addBroadcasts(nodes.number(entry.node()));
        if (entry instanceof ShuffleSide side) {
            maps.addInput(side.side().of(side.node()).pairs());
            maps.addShuffle(side.node());
        } else if (entry instanceof ReadWindow read) {
            maps.addInput(read.node().inputs().get(0));
            maps.addShuffle(read.node());
        } else if (entry instanceof EndOfIteration end) {
            maps.add(end.node().id() + " " + end.node().mustConverge());
        } else if (entry instanceof Compute compute) {
            if (plan.grouping(compute.node()).isPresent()) {
                compute.node().inputs().forEach(maps::addInput);
                maps.addShuffle((Node.Grouping) compute.node());
                describeReduce(compute, maps, reduces);
            } else {
                maps.addWithin(compute.node());
                maps.add(plan.cached().contains(compute.node()) + plan.cached().version(compute.node()));
            }
            boolean hasTwoParts = compute.node() instanceof Node.Staged || !reduces.operators.isEmpty();
            describeResult(compute, hasTwoParts ? reduces : maps);
        }
    }

    private void describeReduce(Compute entry, Description maps, Description reduces) {
        Node node = entry.node();
        reduces.addBroadcasts(entry.order());
        reduces.addOperator(nodes.number(node));
        reduces.add(plan.shuffle((Node.Grouping) node).method().name()); // It decides the order of the results.
        for (ReduceSideJoin join : plan.reduceSideJoin(node).stream().toList()) {
            maps.add(join.side() + source(join.storedSide())); // The stored side decides the partitions.
            join.between().forEach(step -> reduces.addOperator(nodes.number(step)));
            node = join.join();
            reduces.addOperator(nodes.number(node));
        }
        for (int left = entry.chain().transforms().size(); left > 0; ) {
            node = nodes.consumers(node).get(0);
            if (node instanceof Node.Transformed) {
                reduces.addOperator(nodes.number(node));
                left--;
            }
        }
    }

    private void describeResult(Compute entry, Description last) {
        Optional<ShuffleTarget> target = entry.chain().target();
        if (target.isPresent()) {
            last.addShuffle(target.get().grouping());
            fedJoin(entry).ifPresent(join -> last.add(target.get().side() + outline(join, false)));
        } else if (entry.chain().end().isPresent()) {
            last.add(describe(plan.locations().resultTypes(entry.chain().end().get(), Map.of())));
        } else {
            last.addOperator(nodes.all().size());
        }
    }

    /** Returns the identities of all chains whose results a cache can hold. */
    public List<OfChain> ofCachedChains() {
        List<OfChain> chains = new ArrayList<>();
        for (int i = 0; i < plan.entries().size(); i++) {
            Node node = plan.entries().get(i).node();
            for (int branch = 0;
                    plan.cached().contains(node) && branch < chains(node).size();
                    branch++) {
                chains.add(ofChain(i, branch));
            }
        }
        return chains;
    }

    /** Returns the nodes of each branch that computes a node, in their order. The first may be a stored one. */
    private List<List<Node>> chains(Node node) {
        List<List<Node>> chains = new ArrayList<>();
        for (Node input : node.inputs()) {
            chains.addAll(isStored(input) ? List.of(new ArrayList<>(List.of(input))) : chains(input));
        }
        if (chains.isEmpty()) {
            chains.add(new ArrayList<>());
        }
        chains.forEach(chain -> chain.add(node));
        return chains;
    }

    /**
     * Returns the identity of a branch of an entry whose result has units. It leaves out the names of inputs and the
     * code of earlier entries, because a unit identifies its own content.
     */
    public OfChain ofChain(int entry, int branch) {
        Node result = plan.entries().get(entry).node();
        List<Node> chain = chains(result).get(branch);
        boolean readsResult = chain.size() > 1 && isStored(chain.get(0));
        List<Part> parts = new ArrayList<>();
        for (OperatorCode.Setting setting : OperatorCode.Setting.values()) {
            if (setting == OperatorCode.Setting.SETUP && !code.files().isEmpty()) {
                parts.addAll(partsOf(code.files()));
            } else {
                parts.add(new Part(setting.subject(), setting + code.of(setting)));
            }
        }
        Optional<String> doubt = graph.deterministic()
                ? code.doubt().map(clause -> "the job " + clause)
                : Optional.of("the job is declared not to be deterministic");
        List<Integer> operators =
                chain.stream().skip(readsResult ? 1 : 0).map(nodes::number).toList();
        for (int operator : operators) {
            Node node = nodes.all().get(operator);
            JobHashes.Result own = code.operators().get(operator);
            String shape = node instanceof Node.Read read ? read.source().id() : shape(operator);
            parts.add(new Part("the code of " + sites.get(operator) + ", or what it uses", shape + " " + own.whole()));
            parts.addAll(partsOf(own.classes()));
            doubt = doubt.or(() -> own.doubt().map(clause -> sites.get(operator) + " " + clause));
        }
        String types = readsResult ? describe(nodes.types(chain.get(0))) : "";
        parts.add(new Part("the type of the records", types + " to " + describe(nodes.types(result))));
        String version = plan.cached().version(result);
        parts.add(new Part("the version of cache", "version " + version));
        return new OfChain(
                parts.stream()
                        .map(part -> new Part(part.subject(), OperatorCode.digest(part.hash())))
                        .toList(),
                version,
                doubt,
                operators.stream().map(sites::get).toList().toString());
    }

    private static List<Part> partsOf(Map<String, String> files) {
        return files.entrySet().stream()
                .map(file -> new Part(file.getKey(), file.getKey() + " " + file.getValue()))
                .toList();
    }

    /** Returns the classes and resources that all operators share. */
    List<Part> sharedFiles() {
        return partsOf(code.files());
    }

    /** Returns the classes that belong to an operator. */
    List<Part> classesOf(int operator) {
        return partsOf(code.operators().get(operator).classes());
    }

    CallSite site(int operator) {
        return sites.get(operator);
    }

    /** Describes an operator without its inputs and its functions. */
    private String shape(int operator) {
        if (operator >= nodes.all().size()) {
            SinkNode sink = graph.sinks().get(operator - nodes.all().size());
            return "sink " + sink.output().id() + sink.name() + sink.table()
                    + sink.naming().isPresent() + sink.types().map(PlanIdentity::describe)
                    + plan.loopOf(sink.input()).isPresent();
        }
        Node node = nodes.all().get(operator);
        if (node instanceof Node.Staged) {
            return "staged"; // It may be able to continue the stages of an operator with another id.
        }
        // The method tells the kinds of joins apart. A script names several functions in it, and states their code.
        String text = (node instanceof Node.Grouping grouping ? shuffle(grouping) : node.id()) + " "
                + nodes.sortKey(node) + " "
                + (graph.traits().statedCode().isPresent()
                        ? ""
                        : sites.get(operator).method());
        if (node instanceof Node.Transformed step
                && step.transform() instanceof Transform.FlatMap flatMap
                && flatMap.function() instanceof Transform.Parameterized function) {
            text += " " + function.parameters();
        } else if (node instanceof Node.Transformed step && step.transform() instanceof Transform.Sample sample) {
            text += " " + sample.sampler().depth() + " " + sample.identity();
        }
        return text;
    }

    /** Describes how the pairs of a grouping are encoded, partitioned and ordered. */
    private String shuffle(Node.Grouping grouping) {
        ShuffleSpec spec = grouping.spec();
        return String.join(
                " ",
                grouping.id(),
                describe(new ElementTypes(Optional.of(spec.keyType()), spec.valueType())),
                spec.secondarySort().isPresent() + " " + spec.combiner().isPresent(),
                plan.shuffle(grouping).hasSortedRuns() + " " + plan.isSortedByReader(grouping),
                Join.valueJoin(grouping).map(join -> join.kind().id()).orElse(""),
                (Object) spec.valueType() instanceof Aggregation aggregation ? "" + aggregation.signature() : "");
    }

    private static String describe(ElementTypes types) {
        return types.keyType().map(TypeSignature::of).orElse("") + " " + TypeSignature.of(types.valueType()) + " "
                + types.hasLocations();
    }

    /**
     * Returns whether results of two versions of an operator's own code do not fit together. That holds if it computes
     * the keys or the partitions of a grouping, a join or a sort, or writes an output.
     */
    private boolean definesKeys(int operator) {
        if (operator >= nodes.all().size()) {
            return true;
        }
        Node node = nodes.all().get(operator);
        boolean computesKeys = node instanceof Node.Transformed step
                && (step.transform() instanceof Transform.ToPairs || step.transform() instanceof Transform.KeyBy)
                && !sites.get(operator).method().matches("flatMapToPairs|flat_map_to_pairs");
        boolean computesPartitions = node instanceof Node.Grouping grouping
                && grouping.spec().partitioning() instanceof Partitioning.ByFunction;
        return computesKeys || computesPartitions || !nodes.sortKey(node).isEmpty();
    }

    /** Returns the first 64 bits of the SHA-256 of a text. */
    static long hash(String text) {
        return ByteBuffer.wrap(Checksums.sha256().digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    /** Collects what some tasks do. */
    private final class Description {
        private final StringBuilder shapes = new StringBuilder();
        private final List<Integer> operators = new ArrayList<>();

        void add(String text) {
            shapes.append(text.length()).append(' ').append(text);
        }

        void addOperator(int operator) {
            operators.add(operator);
            add(shape(operator));
            add(definesKeys(operator) ? code.operators().get(operator).own() : "");
        }

        /** Adds how map tasks get the records of a node. */
        void addInput(Node node) {
            if (isStored(node)) {
                add(source(node));
            } else {
                addWithin(node);
            }
        }

        void addWithin(Node node) {
            node.inputs().forEach(this::addInput);
            addOperator(nodes.number(node));
        }

        /** Adds the writing of the input of a grouping, which runs its combiner and its partitioner. */
        void addShuffle(Node.Grouping grouping) {
            add(shuffle(grouping));
            if (grouping.spec().combiner().isPresent()
                    || grouping.spec().partitioning() instanceof Partitioning.ByFunction) {
                addOperator(nodes.number(grouping));
            }
        }

        /** Adds the broadcast variables that the functions of the nodes up to a number can read. */
        void addBroadcasts(int lastNode) {
            for (BroadcastValue<?> value : graph.broadcastValues()) {
                if (value.definedBefore() <= lastNode) {
                    value.source().ifPresent(source -> add(source(source)));
                }
            }
        }

        Work finish() {
            List<String> functions = operators.stream()
                    .map(operator -> code.operators().get(operator).whole())
                    .toList();
            List<Long> named = IntStream.range(0, Math.min(operators.size(), MAX_NAMED_OPERATORS))
                    .mapToObj(i ->
                            hash(shape(operators.get(i))) << Integer.SIZE | hash(functions.get(i)) >>> Integer.SIZE)
                    .toList();
            return new Work(hash(shapes.toString()), hash(functions.toString()), named);
        }
    }
}
