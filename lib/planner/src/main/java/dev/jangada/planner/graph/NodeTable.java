package dev.jangada.planner.graph;

import dev.jangada.api.Resources;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.TaggedValue;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Numbers the nodes of a graph in definition order, and records the types, call site and consumers of each. */
public final class NodeTable {
    /**
     * Maximum number of operators between two groupings. Each calls the next, and about twice as many overflow the
     * default stack.
     */
    public static final int MAX_CHAIN = 600;

    private static final int MAX_NAME = 60;

    private final Set<Node> unordered = Collections.newSetFromMap(new IdentityHashMap<>());
    private final IdentityHashMap<Node, Long> limits = new IdentityHashMap<>();
    private final IdentityHashMap<Node, Entry> entries = new IdentityHashMap<>();
    private final List<Node> inOrder = new ArrayList<>();

    private final IdentityHashMap<Node, String> sortKeys = new IdentityHashMap<>();
    private final IdentityHashMap<Node, String> names = new IdentityHashMap<>();

    /** The names of sorts that have no node yet. Each passes from node to node until it reaches the grouping. */
    private final IdentityHashMap<Node, String> sortNames = new IdentityHashMap<>();

    private final Map<Integer, Resources> resources = new TreeMap<>();
    private final Set<Node> materialized = Collections.newSetFromMap(new IdentityHashMap<>());
    private final IdentityHashMap<Node, CacheCall> cached = new IdentityHashMap<>();
    private Optional<CallSite.Instruction> definition = Optional.empty();

    /** The number of nodes, from the first, whose functions are declared to be expensive. */
    private int expensiveNodes;

    /**
     * A call of {@code cache}.
     *
     * @param version the user's version, or an empty string
     */
    public record CacheCall(CallSite site, String version) {}

    private record Entry(
            int number,
            int chainLength,
            Optional<LazyType> keyType,
            LazyType valueType,
            CallSite callSite,
            List<Node> consumers) {}

    /** Returns the position in {@code define} at which the first node was added. */
    public Optional<CallSite.Instruction> definition() {
        return definition;
    }

    /** Adds a node unless it is present. Its inputs must have been added before. */
    public void add(Node node, Optional<LazyType> keyType, LazyType valueType) {
        if (!entries.containsKey(node)) {
            add(node, keyType, valueType, CallSite.current());
        }
    }

    /** Adds a node and attributes it to the given call site. */
    public void add(Node node, Optional<LazyType> keyType, LazyType valueType, CallSite call) {
        if (!entries.containsKey(node)) {
            int chain = node instanceof Node.Grouping || node instanceof Node.Staged
                    ? 0
                    : 1
                            + node.inputs().stream()
                                    .mapToInt(source -> entry(source).chainLength())
                                    .max()
                                    .orElse(0);
            if (chain > MAX_CHAIN) {
                throw new JobDefinitionException(call + " creates a chain of more than " + MAX_CHAIN
                        + " operations without a grouping: repeat the work"
                        + " inside one function, or use iterate(...)");
            }
            definition = definition.or(CallSite::inDefinition);
            entries.put(node, new Entry(inOrder.size(), chain, keyType, valueType, call, new ArrayList<>()));
            inOrder.add(node);
            node.inputs().forEach(source -> entry(source).consumers().add(node));
            node.inputs().stream()
                    .filter(sortNames::containsKey)
                    .forEach(source ->
                            (node instanceof Node.Grouping ? names : sortNames).put(node, sortNames.get(source)));
        }
    }

    /** Names a node, or with {@code isOfSort} the grouping that will sort it. A loop is computed by its body. */
    public void setName(Node node, String name, boolean isOfSort) {
        if (name.isBlank() || name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw new JobDefinitionException(
                    CallSite.current() + " needs a name of 1 to " + MAX_NAME + " characters on one line");
        }
        Node named = node instanceof Node.Loop loop && !isOfSort ? loop.result() : node;
        Node first = named;
        while (first instanceof Node.Transformed step && callSite(step.input()).equals(callSite(named))) {
            first = step.input(); // The transforms that complete an aggregation may run in a later step.
        }
        (isOfSort ? sortNames : names).put(first instanceof Node.Grouping && !isOfSort ? first : named, name);
    }

    /** Returns the name that the job has given to a node. */
    public Optional<String> name(Node node) {
        return Optional.ofNullable(names.get(node));
    }

    /** Adds a node that passes the elements of another node through unchanged. */
    public Node copy(Node node) {
        Entry entry = entry(node);
        Node copy = new Node.Transformed(node, new Transform.Filter(element -> true));
        add(copy, entry.keyType(), entry.valueType());
        return copy;
    }

    /** Adds a node that wraps each element of another node in a {@link TaggedValue}. */
    public Node tagged(Node node, MapFunction<Object, Utf8> function) {
        Entry entry = entry(node);
        Node tagged = new Node.Transformed(node, TaggedValue.step(function));
        add(
                tagged,
                entry.keyType(),
                LazyType.of(new TaggedValue.ValueType(entry.valueType().type())));
        return tagged;
    }

    /** Adds a node that tags each element with its sort key. {@code signature} describes the encoding of that key. */
    public Node withSortKey(Node node, MapFunction<Object, Utf8> function, String signature) {
        Node tagged = tagged(node, function);
        sortKeys.put(tagged, signature);
        return tagged;
    }

    /** Returns the signature of the sort key that a node adds, or an empty string. */
    public String sortKey(Node node) {
        return sortKeys.getOrDefault(node, "");
    }

    /** Returns the nodes whose results are stored however many consumers they have. The caller may add to the set. */
    public Set<Node> materialized() {
        return materialized;
    }

    /** Returns the mutable table of the nodes on which the job has called {@code cache}. */
    public Map<Node, CacheCall> cached() {
        return cached;
    }

    private Entry entry(Node node) {
        Entry entry = entries.get(node);
        if (entry == null) {
            throw new IllegalArgumentException(
                    "the data set belongs to another job: create all data sets in the same call of define");
        }
        return entry;
    }

    /** Returns the mutable table of the resources that operators need, by node number. */
    public Map<Integer, Resources> resources() {
        return resources;
    }

    /** Returns all nodes in definition order. */
    public List<Node> all() {
        return inOrder;
    }

    public int number(Node node) {
        return entry(node).number();
    }

    /** Returns the length of the longest chain of operators that ends at a node and contains no grouping. */
    public int chainLength(Node node) {
        return entry(node).chainLength();
    }

    /** Returns the nodes that read a node. A consumer that reads it twice is listed twice. */
    public List<Node> consumers(Node node) {
        return entry(node).consumers();
    }

    /** Returns the API call that created a node. */
    public CallSite callSite(Node node) {
        return entry(node).callSite();
    }

    /** Returns the types of a node of pairs without null, which its keys can then no longer be. */
    public ElementTypes typesWithoutNull(Node pairs) {
        LazyType keys = entry(pairs).keyType().orElseThrow();
        Type<Object> plain = NullableKeyType.plain(keys.type());
        keys.passesTo(LazyType.of(plain));
        return new ElementTypes(Optional.of(plain), types(pairs).valueType());
    }

    /** Returns the types with which the elements of a node are encoded between steps. */
    public ElementTypes types(Node node) {
        Entry entry = entry(node);
        return new ElementTypes(
                entry.keyType().map(LazyType::type), entry.valueType().type());
    }

    /** Notes that the API promises no order of a node's elements, so that nothing before it must sort them. */
    public void promiseNoOrder(Node node) {
        unordered.add(node);
    }

    /** Returns whether {@link #promiseNoOrder} was called for a node. */
    public boolean promisesNoOrder(Node node) {
        return unordered.contains(node);
    }

    /** Records that a grouping keeps only the first records of its input. */
    public void markLimit(Node grouping, long count) {
        limits.put(grouping, count);
    }

    /** Returns the count that was passed to {@link #markLimit} for a node. */
    public Optional<Long> limit(Node node) {
        return Optional.ofNullable(limits.get(node));
    }

    /** Declares that the functions of the first {@code count} nodes are expensive. They need not exist yet. */
    public void markExpensive(int count) {
        expensiveNodes = Math.max(expensiveNodes, count);
    }

    /** Returns whether the function of the node with this number is declared to be expensive. */
    public boolean isExpensive(int number) {
        return number < expensiveNodes;
    }
}
