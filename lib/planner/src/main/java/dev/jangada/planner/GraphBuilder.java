package dev.jangada.planner;

import static dev.jangada.planner.transform.Erasure.erase;

import dev.jangada.api.Arguments;
import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Secret;
import dev.jangada.api.Text;
import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.RejectOutput;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.model.Conversion;
import dev.jangada.api.internal.model.JobTypes;
import dev.jangada.api.internal.rejects.Rejects;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.DataSetNames;
import dev.jangada.common.OutputNames;
import dev.jangada.common.TableWrite;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.planner.check.Captures;
import dev.jangada.planner.check.LostOrder;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.CounterNames;
import dev.jangada.planner.graph.DeclaredSecrets;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.JobTraits;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SaveTarget;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.graph.StatedCode;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.SortOrder;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Literals;
import dev.jangada.planner.transform.NamedOutputRecord;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The {@link JobBuilder} that is passed to {@code define}. It records the nodes, sinks and broadcast variables of the
 * job.
 *
 * <p>It also tracks the use of each data set, because a data set that is never used is almost always a bug in the job.
 * Owned by the thread that calls {@code define}.
 */
final class GraphBuilder implements JobBuilder {
    /** Maximum number of tasks that the masters accept for one job. */
    private static final int MAX_TASKS = 1_000_000;

    private static final Pattern INPUT_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

    private final Arguments arguments;
    private final OutputOptions options;
    /** Data sets that no operator or sink has used yet. */
    private final Set<Object> unused = Collections.newSetFromMap(new IdentityHashMap<>());

    private final NodeTable nodes = new NodeTable();
    private final Captures captures = new Captures();
    private final DeclaredSecrets secrets = new DeclaredSecrets();
    private final List<BroadcastValue<?>> values = new ArrayList<>();
    /** The id of the loop whose body is being defined, which is the number of its {@link Node.IterationInput}. */
    private int loop = BroadcastValue.NO_LOOP;
    /** Maps each data set that was created in a loop body to the id of that loop. */
    private final IdentityHashMap<Object, Integer> loops = new IdentityHashMap<>();

    private boolean reads;
    private boolean deterministic = true;
    private boolean inMemory;
    private boolean expensiveFunctions;

    /** Whether the job has called {@link #expensiveFunctions} itself. */
    private boolean declaresExpensiveFunctions;

    private Optional<SaveTarget> saveTarget = Optional.empty();
    private final List<SinkNode> sinks = new ArrayList<>();
    private final Set<String> outputNames = new LinkedHashSet<>();

    GraphBuilder(Arguments arguments, OutputOptions options) {
        this.arguments = arguments;
        this.options = options;
    }

    Optional<ExternalRows> outputTable() {
        return options.table();
    }

    JobGraph graph(Optional<StatedCode> statedCode) {
        if (!reads) {
            throw new JobDefinitionException("the job reads nothing: begin with readText() or another read method");
        }
        if (sinks.isEmpty()) {
            throw new JobDefinitionException(
                    "the job has no output: call writeText(), another write method or discard()");
        }
        if (!unused.isEmpty()) {
            throw new JobDefinitionException(
                    "the job creates a data set that it never uses: operators such as filter and"
                            + " map return a new data set, so use the result, check it with require, or remove the call");
        }
        checkReplacedPartitions();
        LostOrder.check(nodes, sinks);
        if (expensiveFunctions) {
            nodes.all().forEach(this::materializeSampledInput);
        }
        JobTraits traits = new JobTraits(deterministic, inMemory, expensiveFunctions, saveTarget, statedCode, secrets);
        JobGraph graph = new JobGraph(nodes, options.applyTo(sinks, nodes), values, traits);
        return saveTarget.isPresent() ? graph.intoDataSet() : graph;
    }

    /** Any other output of such a job would have to be replaced as a whole, and lose what earlier jobs wrote. */
    private void checkReplacedPartitions() {
        List<TableWrite> tables =
                sinks.stream().flatMap(sink -> sink.replaced().stream()).toList();
        boolean hasUnnamed = tables.stream().anyMatch(table -> table.name().isEmpty());
        for (SinkNode sink : tables.isEmpty() ? List.<SinkNode>of() : sinks) {
            if (sink.replaced().isEmpty() ? !sink.name().equals(Optional.of(OutputNames.REJECTS)) : sink.isRejects()) {
                throw new JobDefinitionException("the job replaces partitions, so " + sink.callSite() + " must do so"
                        + " too, unless it writes the plain output " + OutputNames.REJECTS
                        + ": change that call, or move it to another job");
            } else if (hasUnnamed && tables.size() > 1) {
                throw new JobDefinitionException("the job replaces partitions of several tables: give each a name");
            }
        }
    }

    /** Stores the input of a total-order sort, so that sampling its keys calls no function of the job. */
    private void materializeSampledInput(Node node) {
        if (node instanceof Node.Grouping sort && sort.spec().partitioning() instanceof Partitioning.ByRange) {
            Node pairs = sort.inputs().get(0);
            // A decoded key of orderBy cannot be encoded again, so the tagged records are stored instead.
            boolean isOrderBy = (Object) sort.spec().keyType() instanceof SortOrder.KeyType;
            nodes.materialized().add(isOrderBy ? pairs.inputs().get(0) : pairs);
        }
    }

    @Override
    public Arguments arguments() {
        return arguments;
    }

    @Override
    public DataSet<String> readText(String... inputs) {
        return read(Text.lines(), inputs);
    }

    @Override
    public <T> DataSet<T> read(ReadFormat<T> format, String... inputs) {
        format.rejectOutput().ifPresent(rejects -> writeRejects(rejects, inputs));
        return read(new SourceKind.Files(format), LazyType.from(format::type), inputs);
    }

    private <B> void writeRejects(RejectOutput<B> rejects, String... inputs) {
        Counter rejected = counter("rejected." + rejects.name());
        Rejects.read(rejects, this, inputs)
                .filter(record -> {
                    rejected.add(1);
                    return true;
                })
                .write(rejects.sink(), rejects.name());
    }

    @Override
    public <K, V> KeyedDataSet<K, V> load(String name, Class<K> keyClass, Class<V> valueClass) {
        return stored(name, Type.of(keyClass).asKey(), Type.of(valueClass), Optional.empty());
    }

    @Override
    public <K, V> KeyedDataSet<K, V> load(
            String name, Class<K> keyClass, Class<V> valueClass, Collection<? extends K> keys) {
        return stored(name, Type.of(keyClass).asKey(), Type.of(valueClass), Optional.of(List.copyOf(keys)));
    }

    <K, V> KeyedDataSet<K, V> stored(String name, Type<K> keyType, Type<V> valueType, Optional<List<K>> selected) {
        Optional<SortedSet<Utf8>> keys = selected.map(all -> all.stream()
                .map(each -> Encoding.encode(keyType, each))
                .collect(Collectors.toCollection(TreeSet::new)));
        LazyType key = LazyType.of(keyType);
        LazyType value = LazyType.of(valueType);
        var source = new SourceKind.Stored(
                DataSetNames.check(name), new ElementTypes(Optional.of(key.type()), value.type()), keys);
        reads = true;
        return register(new PairDataSet<>(this, new Node.Read(source, List.of(source.input())), key, value));
    }

    @Override
    public DataSet<Long> generate(int tasks) {
        if (tasks < 1 || tasks > MAX_TASKS) {
            throw new JobDefinitionException("generate(" + tasks + "): a job has 1 to " + MAX_TASKS + " tasks");
        }
        return read(new SourceKind.Generated(tasks), LazyType.of(Type.LONG));
    }

    @Override
    public <R> DataSet<R> of(List<R> records) {
        List<Object> all = erase(List.copyOf(records));
        List<Class<?>> classes = all.stream()
                .<Class<?>>map(
                        each -> each instanceof Enum<?> constant ? constant.getDeclaringClass() : each.getClass())
                .distinct()
                .toList();
        // The elements do not say which interface of a JDK collection the job expects.
        boolean isKnown = classes.size() == 1 && !classes.get(0).getName().startsWith("java.util.");
        LazyType type = LazyType.declared(
                isKnown || classes.equals(List.of(UUID.class)) ? classes.get(0) : Object.class,
                all.isEmpty() ? this : all.get(0));
        DataSet<Long> once = generate(1);
        use(once);
        Node node = new Node.Transformed(
                nodes.all().get(nodes.all().size() - 1), new Transform.FlatMap(new Literals(all, type)));
        return register(new RecordDataSet<>(this, node, type));
    }

    @Override
    public Broadcast<WriteOnceStore> writeOnceStore() {
        return addBroadcastValue(new BroadcastValue.JobStore(nodes.all().size()));
    }

    @Override
    public Counter counter(String name) {
        for (BroadcastValue<?> value : values) {
            if (value instanceof BroadcastValue.JobCounter counter
                    && counter.name().equals(name)) {
                return counter; // A second object with this name would count twice.
            }
        }
        long inUse = values.stream()
                .filter(BroadcastValue.JobCounter.class::isInstance)
                .count();
        CounterNames.rejectionReason(name, (int) inUse).ifPresent(reason -> {
            throw new JobDefinitionException(reason);
        });
        return addBroadcastValue(new BroadcastValue.JobCounter(name, nodes.all().size()));
    }

    @Override
    public Secret secret(String name) {
        return secrets.declare(name);
    }

    @Override
    public <T, S> JobBuilder type(Class<T> type, Class<S> stored, Function<T, S> toStored, Function<S, T> fromStored) {
        if (type.isEnum()
                || type.isPrimitive()
                || type.isAssignableFrom(stored)
                || EngineAccess.describer().isScalar().test(type)) {
            throw new JobDefinitionException(CallSite.current() + " cannot convert " + type.getSimpleName() + " to "
                    + stored.getSimpleName() + ": name a class that is not built in, and another class to store");
        }
        EngineAccess.describer().describe(stored); // Refuses a class that is not supported.
        JobTypes.current().add(Conversion.of(type, stored, toStored, fromStored));
        return this;
    }

    @Override
    public JobBuilder nonDeterministic() {
        deterministic = false;
        return this;
    }

    @Override
    public JobBuilder inMemory() {
        inMemory = true;
        return this;
    }

    @Override
    public JobBuilder expensiveFunctions() {
        expensiveFunctions = true;
        declaresExpensiveFunctions = true;
        nodes.markExpensive(Integer.MAX_VALUE);
        return this;
    }

    @Override
    public <R> DataSet<R> runStages(StagedOperator operator, List<DataSet<Utf8>> inputs, Type<R> type) {
        if (isInLoop()) {
            throw new JobDefinitionException(
                    CallSite.current() + " cannot be in the body of a loop: call it before or after iterate(...)");
        }
        noteInputs(operator.inputNames());
        List<Node> read = inputs.stream()
                .map(input -> ((RecordDataSet<Utf8>) BareBlocks.of(input)).use())
                .toList();
        nodes.materialized().addAll(read);
        return register(new RecordDataSet<>(this, new Node.Staged(operator, read), LazyType.of(type)));
    }

    private <T> DataSet<T> read(SourceKind kind, LazyType type, String... inputs) {
        noteInputs(List.of(inputs));
        return register(new RecordDataSet<>(this, new Node.Read(kind, List.of(inputs)), type));
    }

    private void noteInputs(List<String> inputs) {
        for (String name : inputs) {
            if (!INPUT_NAME.matcher(name).matches()) {
                throw new JobDefinitionException(
                        "'" + name + "' is not a valid input name: use a word such as 'users', and"
                                + " give the path when you run the job, as in users=PATH");
            }
        }
        reads = true;
    }

    /** Begins a loop body. The next node that is added must be the loop's {@link Node.IterationInput}. */
    void beginLoop() {
        if (isInLoop()) {
            throw new JobDefinitionException(
                    "nested loops are not supported: combine the two loops, or split the job in two");
        }
        loop = nodes.all().size();
    }

    void endLoop() {
        loop = BroadcastValue.NO_LOOP;
    }

    /** Returns the id of the loop whose body is being defined, or {@link BroadcastValue#NO_LOOP}. */
    int loop() {
        return loop;
    }

    private boolean isInLoop() {
        return loop != BroadcastValue.NO_LOOP;
    }

    /** Returns whether checks may call the functions that merge or combine values again. */
    boolean allowsExtraCalls() {
        return !declaresExpensiveFunctions;
    }

    /** Returns what tells, once the job is defined, whether the function of the next node is expensive. */
    BooleanSupplier isNextNodeExpensive() {
        int number = nodes.all().size();
        return () -> nodes.isExpensive(number);
    }

    /** Notes that the cost of the job is in a node, or in those before it. */
    void markExpensive(Node node) {
        expensiveFunctions = true;
        nodes.markExpensive(nodes.number(node) + 1);
    }

    /** Records a call of {@code cache}. It spares no function from a check, or a wrong result could be stored. */
    void cache(Node node, String version) {
        expensiveFunctions = true;
        nodes.cached().put(node, new NodeTable.CacheCall(CallSite.current(), version));
    }

    /** Refuses the version of a call of {@code cache} if it is empty, which stands for none. */
    static String checkVersion(String version) {
        if (version.isEmpty()) {
            throw new JobDefinitionException(CallSite.current() + " needs a version that is not empty, such as \"1\"");
        }
        return version;
    }

    Captures captures() {
        return captures;
    }

    NodeTable nodes() {
        return nodes;
    }

    /** Registers a broadcast variable in the current loop, if there is one. */
    <V extends BroadcastValue<?>> V addBroadcastValue(V value) {
        value.definedIn(loop);
        values.add(value);
        return value;
    }

    /** Registers a new data set. The definition must use it before it returns. */
    <S> S register(S dataSet) {
        captures.check(nodes);
        unused.add(dataSet);
        if (isInLoop()) {
            loops.put(dataSet, loop);
        }
        return dataSet;
    }

    /** Marks a data set as used. Rejects a data set from the body of a loop that has ended. */
    void use(Object dataSet) {
        int definingLoop = loops.getOrDefault(dataSet, loop);
        if (definingLoop != loop) {
            throw new JobDefinitionException(CallSite.current() + " uses a data set from the body of "
                    + nodes.callSite(nodes.all().get(definingLoop))
                    + " after that loop has ended: return the data set from the"
                    + " body, or write it in the body with writeText(name)");
        }
        unused.remove(dataSet);
    }

    /** Adds a sink that saves pairs as a named data set. The caller has already marked the pairs as used. */
    void save(Node pairs, ElementTypes types, SaveTarget target) {
        if (isInLoop()) {
            throw new JobDefinitionException(
                    "a data set cannot be saved in the body of a loop: save the result of iterate(...)");
        }
        for (Type<Object> type : List.of(types.keyType().orElseThrow(), types.valueType())) {
            if (type instanceof ErasedType erased) {
                throw erased.hasNoSchema("a named data set");
            }
        }
        saveTarget = Optional.of(target);
        addSink(SinkNode.of(pairs, Optional.of(types), OutputSpec.DATA_SET));
    }

    /** Adds a sink. The caller has already marked its input as used. */
    void addSink(SinkNode sink) {
        if (saveTarget.isPresent() && !sinks.isEmpty()) {
            throw new JobDefinitionException("a job that saves a data set cannot have another output, because the"
                    + " two cannot be published atomically: split the job in two");
        }
        if (sinks.stream().anyMatch(other -> sink.excludes(other) || other.excludes(sink))) {
            throw new JobDefinitionException("a job has either one output or several named outputs: call one write"
                    + " method or discard() once, or name each output, as in writeText(name) or write(format, name)"
                    + (outputNames.isEmpty()
                            ? ""
                            : "; the named outputs so far, including those of rejects(...), are " + outputNames));
        }
        if (isInLoop() && sink.naming().isEmpty()) {
            throw new JobDefinitionException(
                    sink.output().destination() == Destination.NONE
                            ? "discard() cannot be called in the body of a loop:"
                                    + " call it on the result of iterate(...)"
                            : "an output in the body of a loop needs a name: use writeText(name)");
        }
        // A sink in a loop writes in every iteration, so it needs an input node inside the loop body.
        sinks.add(isInLoop() && nodes.number(sink.input()) <= loop ? sink.of(nodes.copy(sink.input())) : sink);
    }

    /** Adds a sink whose output name is computed for each record. The caller has already marked the input as used. */
    void addDynamicSink(Node data, MapFunction<Object, String> name, ElementTypes types) {
        // The last step of the job writes all outputs, but a function in a loop must run during its iteration.
        addSink(
                isInLoop()
                        ? SinkNode.of(
                                nodes.tagged(data, NamedOutputRecord.tag(name)),
                                NamedOutputRecord.byTag(),
                                types,
                                OutputSpec.NAMED_TEXT)
                        : SinkNode.of(data, NamedOutputRecord.by(name), types, OutputSpec.NAMED_TEXT));
    }

    /** Reserves an output name and returns it. */
    String namedOutput(String name) {
        Optional<String> error = OutputNames.errorMessage(name);
        if (error.isPresent() && !name.equals(OutputNames.REJECTS)) {
            throw new JobDefinitionException(error.get());
        }
        if (!outputNames.add(name)) {
            throw new JobDefinitionException("two data sets are written to the output '" + name
                    + "': give them different names, or write their union");
        }
        return name;
    }
}
