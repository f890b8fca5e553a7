package dev.jangada.api.plan;

import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.Mapper;
import dev.jangada.api.Utf8;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** Numbers the nodes of a graph in the order in which they were defined, and knows the types of what they are. */
final class DataNodes {
    /** The most operations between two groupings. Each calls the next, and about twice as many overflow the default stack. */
    private static final int MAX_CHAIN = 600;

    private final IdentityHashMap<Node, Entry> entries = new IdentityHashMap<>();
    private final List<Node> inOrder = new ArrayList<>();

    private record Entry(
            int number, int chain, Optional<ElementType> keyType, ElementType valueType, Call call, List<Node> users) {}

    /** Adds a node, after those that it is made of; does nothing if it is known. */
    void add(Node node, Optional<ElementType> keyType, ElementType valueType) {
        if (!entries.containsKey(node)) {
            add(node, keyType, valueType, Call.present());
        }
    }

    /** Adds a node for an earlier call of the program. */
    void add(Node node, Optional<ElementType> keyType, ElementType valueType, Call call) {
        if (!entries.containsKey(node)) {
            int chain = node instanceof Node.Grouping
                    ? 0
                    : 1
                            + node.madeOf().stream()
                                    .mapToInt(source -> entry(source).chain())
                                    .max()
                                    .orElse(0);
            if (chain > MAX_CHAIN) {
                throw new JobDefinitionException(call + " makes a chain of more than " + MAX_CHAIN
                        + " operations without a grouping, each on the result of the one before: repeat the work inside one function, or"
                        + " with rounds(...)");
            }
            entries.put(node, new Entry(inOrder.size(), chain, keyType, valueType, call, new ArrayList<>()));
            inOrder.add(node);
            node.madeOf().forEach(source -> entry(source).users().add(node));
        }
    }

    /** Adds a node with the same elements as another one. */
    Node copy(Node node) {
        Entry entry = entry(node);
        Node copy = new Node.Step(node, new RecordStep.Filter(element -> true));
        add(copy, entry.keyType(), entry.valueType());
        return copy;
    }

    /** Adds a node with the elements of another one, {@link Tagged} by a function. */
    Node tagged(Node node, Mapper<Object, Utf8> function) {
        Entry entry = entry(node);
        Node tagged = new Node.Step(node, Tagged.step(function));
        add(
                tagged,
                entry.keyType(),
                ElementType.of(new Tagged.ValueType(entry.valueType().type())));
        return tagged;
    }

    private Entry entry(Node node) {
        Entry entry = entries.get(node);
        if (entry == null) {
            throw new IllegalArgumentException("a data set of another job is used: define all in one");
        }
        return entry;
    }

    /** All, in the order in which they were defined. */
    List<Node> all() {
        return inOrder;
    }

    int number(Node node) {
        return entry(node).number();
    }

    /** Those that are made of a node. */
    List<Node> users(Node node) {
        return entry(node).users();
    }

    /** By which call of the program a node was defined. */
    Call call(Node node) {
        return entry(node).call();
    }

    /** How records or pairs are encoded between steps. */
    Written types(Node node) {
        Entry entry = entry(node);
        return new Written(
                entry.keyType().map(ElementType::type), entry.valueType().type());
    }
}
