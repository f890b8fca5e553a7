package dev.jangada.sql.logical;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.sql.duck.Column;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A view of a node, or of a list of nodes, in one of DuckDB's syntax trees. Only this class and {@link Syntax} know the
 * JSON form of those trees.
 *
 * <p>A part that a node lacks is a node without parts, so a chain of calls needs no checks. A change through a view
 * changes the tree. Two views are equal if their trees are equal. Owned by one thread.
 */
final class SyntaxNode implements Iterable<SyntaxNode> {
    private static final String TYPE = "type";
    private static final String CLASS = "class";
    private static final String ALIAS = "alias";
    private static final String NAMES = "column_names";
    private static final String COLUMN_ALIASES = "column_name_alias";
    private static final String COLLATION = "collation";

    /** The classes of expressions that do not compute one value from named columns. */
    private static final Set<String> UNRESOLVABLE = Set.of("SUBQUERY", "STAR", "POSITIONAL_REFERENCE");

    private final JsonNode json;

    SyntaxNode(JsonNode json) {
        this.json = json;
    }

    /** Returns a new node without parts. */
    static SyntaxNode create() {
        return new SyntaxNode(JsonNodeFactory.instance.objectNode());
    }

    /** Returns a new list. It shares its elements with their trees. */
    static SyntaxNode listOf(List<SyntaxNode> elements) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        elements.forEach(element -> list.add(element.json));
        return new SyntaxNode(list);
    }

    /** Returns a new reference to a column. */
    static SyntaxNode reference(Column column) {
        SyntaxNode reference = create();
        reference.replaceWith(column);
        return reference;
    }

    /** Returns a new sort key for the order of the input. */
    static SyntaxNode orderOfInput() {
        SyntaxNode key = create();
        key.object().put(TYPE, "ASCENDING").put("null_order", "NULLS LAST");
        return key.set(Part.EXPRESSION, reference(Plan.ROW_NUMBER));
    }

    JsonNode json() {
        return json;
    }

    /** Returns an object that is the same for all views of this node, and for no other node. */
    Object identity() {
        return json;
    }

    private ObjectNode object() {
        return (ObjectNode) json;
    }

    private String text(String field) {
        return json.path(field).asText();
    }

    private static List<SyntaxNode> views(Iterable<JsonNode> nodes) {
        List<SyntaxNode> views = new ArrayList<>();
        nodes.forEach(node -> views.add(new SyntaxNode(node)));
        return views;
    }

    private static List<String> texts(Iterable<JsonNode> nodes) {
        List<String> texts = new ArrayList<>();
        nodes.forEach(node -> texts.add(node.asText()));
        return texts;
    }

    /** Returns the elements of all lists with a name, at any depth. */
    private List<String> textsInLists(String field) {
        return json.findValues(field).stream()
                .flatMap(list -> texts(list).stream())
                .toList();
    }

    // Any node.

    NodeType type() {
        return NodeType.of(typeName());
    }

    /** Returns DuckDB's name of the type, for messages. */
    String typeName() {
        return text(TYPE);
    }

    boolean is(NodeType type) {
        return type() == type;
    }

    SyntaxNode get(Part part) {
        return new SyntaxNode(json.path(part.field()));
    }

    SyntaxNode get(int index) {
        return new SyntaxNode(json.path(index));
    }

    boolean has(Part part) {
        return json.hasNonNull(part.field());
    }

    /** Returns whether this is an optional part that has no value. */
    boolean isNull() {
        return json.isNull();
    }

    int size() {
        return json.size();
    }

    boolean isEmpty() {
        return json.isEmpty();
    }

    /** Returns the elements of a list, or all parts of a node. */
    List<SyntaxNode> children() {
        return views(json);
    }

    @Override
    public Iterator<SyntaxNode> iterator() {
        return children().iterator();
    }

    /** Returns the outermost nodes in this tree that satisfy a condition. */
    List<SyntaxNode> find(Predicate<SyntaxNode> condition) {
        List<SyntaxNode> found = new ArrayList<>();
        // A tree can have thousands of levels, which is too many for recursion.
        Deque<SyntaxNode> pending = new ArrayDeque<>(List.of(this));
        while (!pending.isEmpty()) {
            SyntaxNode node = pending.pop();
            if (node.json.isObject() && condition.test(node)) {
                found.add(node);
            } else {
                List<SyntaxNode> children = node.children();
                Collections.reverse(children);
                children.forEach(pending::push);
            }
        }
        return found;
    }

    /** Returns whether any node in this tree satisfies a condition. */
    boolean contains(Predicate<SyntaxNode> condition) {
        return !find(condition).isEmpty();
    }

    SyntaxNode copy() {
        return new SyntaxNode(json.deepCopy());
    }

    /** Replaces a part, and returns this node. */
    SyntaxNode set(Part part, SyntaxNode value) {
        object().set(part.field(), value.json);
        return this;
    }

    /** Returns a copy in which some parts have no value. */
    SyntaxNode without(Part... parts) {
        SyntaxNode copy = copy();
        Stream.of(parts).forEach(part -> copy.object().putNull(part.field()));
        return copy;
    }

    /** Rejects this node if a part has a value and is not among the known ones. */
    void requireOnly(Part... known) throws NotDistributable {
        for (var field : json.properties()) {
            String name = field.getKey();
            JsonNode value = field.getValue();
            boolean isUnset = value.isContainerNode()
                    ? value.isEmpty()
                    : value.isNull()
                            || value.asText().isEmpty()
                            || value.asText().equals("false");
            NotDistributable.unless(
                    isUnset
                            || name.equals(TYPE)
                            || Stream.of(known).map(Part::field).anyMatch(name::equals),
                    name.equals(Part.MODIFIERS.field())
                            ? "a set operation with ORDER BY or LIMIT"
                            : "a " + name.replace('_', ' '));
        }
    }

    // Queries.

    /** Returns whether this is a statement such as {@code INSERT}, which a query can contain in {@code WITH}. */
    boolean changesData() {
        return typeName().endsWith("_QUERY_NODE");
    }

    /** Returns the common table expressions that this query defines. */
    List<SyntaxNode> commonTables() {
        return views(json.at("/cte_map/map"));
    }

    /** Makes a common table expression the only one that this query defines. */
    void setCommonTable(SyntaxNode definition) {
        object().putObject(Part.CTE_MAP.field()).putArray("map").add(definition.json);
    }

    String commonTableName() {
        return text("key");
    }

    SyntaxNode commonTableQuery() {
        return new SyntaxNode(json.at("/value/query_node"));
    }

    /** Returns the names of all common table expressions in this tree. */
    List<String> allCommonTableNames() {
        return json.findValuesAsText("key");
    }

    /** Returns whether DuckDB derives the keys from the select list, as for {@code GROUP BY ALL}. */
    boolean groupsImplicitly() {
        return !text(Part.AGGREGATE_HANDLING.field()).equals("STANDARD_HANDLING");
    }

    /** Returns the indexes of the keys in a grouping set. */
    List<Integer> keyIndexes() {
        return children().stream().map(index -> index.json.asInt()).toList();
    }

    /** Returns the operator of a set operation, as SQL. */
    String setOperator() {
        return text(Part.SETOP_TYPE.field()) + (get(Part.SETOP_ALL).json.asBoolean() ? " ALL" : "");
    }

    /** Returns whether a {@code LIMIT} is a number of rows, and not a percentage. */
    boolean limitsRows() {
        return text("limit_type").equals("ROW_COUNT");
    }

    /** Returns whether a sort key puts nulls first. */
    boolean putsNullsFirst() {
        return text("null_order").endsWith("FIRST");
    }

    // Table references.

    /** Returns whether this is a table reference that can name its columns. A join cannot. */
    boolean isTable() {
        return json.has(COLUMN_ALIASES);
    }

    String schemaName() {
        return text("schema_name");
    }

    String tableName() {
        return text("table_name");
    }

    /** Returns all names of tables in this tree. */
    List<String> allTableNames() {
        return json.findValuesAsText("table_name");
    }

    /** Returns the query of the first statement in a list of them. */
    SyntaxNode firstStatement() {
        return new SyntaxNode(json.at("/statements/0/node"));
    }

    String alias() {
        return text(ALIAS);
    }

    List<String> columnAliases() {
        return texts(json.path(COLUMN_ALIASES));
    }

    /** Returns the query of a table reference that is a subquery. */
    SyntaxNode subquery() {
        return new SyntaxNode(json.at("/subquery/node"));
    }

    /** Makes this table reference read another table. It keeps its aliases and its sample. */
    void replaceTable(SyntaxNode other) {
        List<String> kept = List.of(ALIAS, COLUMN_ALIASES, Part.SAMPLE.field());
        object().retain(kept).setAll(other.copy().object().remove(kept));
    }

    boolean isCrossJoin() {
        return text(Part.REF_TYPE.field()).equals("CROSS");
    }

    JoinKind joinKind() throws NotDistributable {
        String form = text(Part.REF_TYPE.field());
        String name = (form.equals("REGULAR") || isCrossJoin() ? "" : form + "_") + text(Part.JOIN_TYPE.field());
        return Stream.of(JoinKind.values())
                .filter(kind -> kind.name().equals(name))
                .findAny()
                .orElseThrow(() -> new NotDistributable("a join of the kind " + name));
    }

    boolean hasOrdinality() {
        return text("with_ordinality").equals("WITH_ORDINALITY");
    }

    // Expressions.

    boolean isExpression() {
        return json.has(CLASS);
    }

    /** Returns whether this is a subquery, a star or a position such as {@code #1}. */
    boolean isUnresolvable() {
        return UNRESOLVABLE.contains(text(CLASS));
    }

    boolean isStar() {
        return text(CLASS).equals("STAR");
    }

    /** Returns whether this node may rename, compare or compute with columns whose names the query does not have. */
    boolean usesUnnamedColumns() {
        boolean hasPositions = Stream.concat(
                        get(Part.ORDERS).children().stream().map(key -> key.get(Part.EXPRESSION)),
                        get(Part.GROUP_EXPRESSIONS).children().stream())
                .anyMatch(key -> key.is(NodeType.VALUE_CONSTANT) || key.isStar());
        boolean passesStar = get(Part.ARGUMENTS).contains(SyntaxNode::isStar)
                || (text(CLASS).equals("SUBQUERY")
                        && !text("subquery_type").contains("EXISTS")
                        && contains(SyntaxNode::isStar));
        return hasPositions
                || passesStar
                || is(NodeType.DISTINCT_MODIFIER)
                || is(NodeType.SHOW_REF)
                || has(Part.SETOP_TYPE)
                || (has(Part.AGGREGATE_HANDLING) && groupsImplicitly())
                || List.of("PIVOT", "POSITIONAL_REFERENCE").contains(typeName())
                || text(Part.REF_TYPE.field()).equals("NATURAL")
                || json.path("columns").asBoolean()
                || Stream.of(COLUMN_ALIASES, "aliases", "rename_list")
                        .anyMatch(list -> !json.path(list).isEmpty());
    }

    boolean isWindow() {
        return text(CLASS).equals("WINDOW");
    }

    /** Returns a copy of this expression without its alias. */
    SyntaxNode withoutAlias() {
        return new SyntaxNode(object().deepCopy().put(ALIAS, ""));
    }

    /** Returns the names between the dots of a reference to a column. Other nodes have none. */
    List<String> names() {
        return texts(json.path(NAMES));
    }

    void setNames(List<String> names) {
        ArrayNode list = object().putArray(NAMES);
        names.forEach(list::add);
    }

    /** Returns whether this is a reference that consists of one name. */
    boolean isPlainColumn() {
        return json.path(NAMES).size() == 1;
    }

    /** Returns the first name of each reference in this tree. */
    List<String> firstNames() {
        return json.findValues(NAMES).stream()
                .map(names -> names.path(0).asText())
                .toList();
    }

    /** Returns the references to columns in this tree. */
    List<SyntaxNode> references() {
        return views(json.findParents(NAMES));
    }

    /** Returns the first parameter of this lambda, or an empty string for another node. */
    String firstLambdaParameter() {
        return json.path("lhs").findPath(NAMES).path(0).asText();
    }

    /** Returns the parameters of all lambdas in this tree. */
    List<String> allLambdaParameters() {
        return views(json.findValues("lhs")).stream()
                .flatMap(left -> left.firstNames().stream())
                .toList();
    }

    /** Returns each text in this tree that can name a column or a field. */
    List<String> allNames() {
        // In list[1].field, the name is a constant.
        return Stream.of(textsInLists(NAMES), textsInLists("using_columns"), json.findValuesAsText("text"))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the names that the stars in this tree exclude. */
    List<String> allExcludedNames() {
        List<String> names = new ArrayList<>(textsInLists("exclude_list"));
        json.findValues("qualified_exclude_list").forEach(list -> names.addAll(list.findValuesAsText("column")));
        return names;
    }

    /** Turns this expression into a reference to a column. */
    void replaceWith(Column column) {
        String alias = alias(); // It may name an argument.
        object().removeAll().put(CLASS, "COLUMN_REF").put(TYPE, "COLUMN_REF").put(ALIAS, alias);
        setNames(List.of(column.name()));
    }

    /** Returns the text of a constant, or an empty string for another node. */
    String constant() {
        return json.at("/literal/text").asText();
    }

    /** Returns the text of the first constant in this tree, or an empty string. */
    String firstConstant() {
        return json.findPath("text").asText();
    }

    /** Returns the operands of nested {@code AND}s, or else this condition. */
    List<SyntaxNode> conjuncts() {
        return is(NodeType.CONJUNCTION_AND)
                ? get(Part.CHILDREN).children().stream()
                        .flatMap(each -> each.conjuncts().stream())
                        .toList()
                : List.of(this);
    }

    /** Returns the collation that a {@code COLLATE} states. */
    String collation() {
        return text(COLLATION);
    }

    /** Returns whether this tree may state a collation. It errs towards yes for a text that reads like the field. */
    boolean mentionsCollation() {
        return json.toString().contains('"' + COLLATION + '"');
    }

    /** Removes every {@code COLLATE} from this tree if all of them name the binary collation. */
    void dropBinaryCollations() {
        if (json.findValuesAsText(COLLATION).stream().allMatch("C"::equalsIgnoreCase)) {
            while (json.findValue(COLLATION) != null) {
                for (SyntaxNode marked : views(json.findParents(COLLATION))) {
                    ObjectNode text = marked.get(Part.CHILD).object().set(ALIAS, marked.json.path(ALIAS));
                    marked.object().removeAll().setAll(text);
                }
            }
        }
    }

    // Calls.

    /** Returns the name of the function that this node calls, in lower case, or an empty string. */
    String function() {
        return text("function_name").toLowerCase(Locale.ROOT);
    }

    boolean calls(Set<String> functions) {
        return functions.contains(function());
    }

    /** Returns whether this tree calls a function whose result can differ for equal arguments. */
    boolean isVolatile() {
        return contains(node -> node.calls(Functions.VOLATILE));
    }

    /** Returns a copy of this call for another function. */
    SyntaxNode withFunction(String function) {
        ObjectNode copy = object().deepCopy()
                .put("function_name", function)
                .put("schema", "")
                .put("catalog", "");
        copy.putObject("qualified_name").putArray("path").add(function);
        return new SyntaxNode(copy);
    }

    SyntaxNode argument(int index) {
        return get(Part.ARGUMENTS).get(index).get(Part.EXPRESSION);
    }

    boolean isDistinct() {
        return json.path("distinct").asBoolean();
    }

    void dropDistinct() {
        object().put("distinct", false);
    }

    /** Returns the sort keys among the arguments of an aggregate. */
    List<SyntaxNode> aggregateOrders() {
        return views(json.at("/order_bys/orders"));
    }

    void addAggregateOrder(SyntaxNode key) {
        object().withArray("/order_bys/orders").add(key.json);
    }

    FrameBound frameStart() {
        return FrameBound.of(text("start"));
    }

    FrameBound frameEnd() {
        return FrameBound.of(text("end"));
    }

    void setFrame(FrameBound start, FrameBound end) {
        object().put("start", start.name()).put("end", end.name());
    }

    /** Returns whether a window function has a frame of {@code ROWS}, whose rows depend on the order of peers. */
    boolean hasFrameOfRows() {
        return frameStart().countsRows() || frameEnd().countsRows();
    }

    /** Returns whether a window function leaves the peers of the current row out of its frame. */
    boolean excludesPeers() {
        String excluded = text("exclude_clause");
        return !excluded.equals("NO_OTHER") && !excluded.equals("CURRENT_ROW");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SyntaxNode node && json.equals(node.json);
    }

    @Override
    public int hashCode() {
        return json.hashCode();
    }
}
