package dev.jangada.api.plan;

import dev.jangada.api.Arguments;
import dev.jangada.api.Counter;
import dev.jangada.api.DataSet;
import dev.jangada.api.Document;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.Keyed;
import dev.jangada.api.Mapper;
import dev.jangada.api.Notes;
import dev.jangada.api.RecordType;
import dev.jangada.api.Shared;
import dev.jangada.api.Type;
import dev.jangada.api.Utf8;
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
import java.util.regex.Pattern;

/**
 * Collects what a definition says. The data sets that user code is given know what they are made of, and tell this object when
 * they are used: a forgotten one is a mistake.
 */
final class PlanBuilder implements JobBuilder {
    /** What masters take for one job. */
    private static final int MOST_TASKS = 1_000_000;

    private static final Pattern INPUT_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

    private final Arguments arguments;
    /** Data sets that nothing follows yet. */
    private final Set<Object> unused = Collections.newSetFromMap(new IdentityHashMap<>());

    private final DataNodes nodes = new DataNodes();
    private final List<JobValue<?>> values = new ArrayList<>();
    /** The loop whose body is being defined: the number of its {@link Node.RoundInput}. */
    private int loop = JobValue.NO_LOOP;
    /** The loop in whose body each data set was made, for those that were made in one. */
    private final IdentityHashMap<Object, Integer> loops = new IdentityHashMap<>();

    private boolean reads;
    private boolean deterministic = true;
    private boolean inMemory;
    private Optional<Saving> saving = Optional.empty();
    private final List<Ending> ends = new ArrayList<>();
    private final Set<String> outputNames = new LinkedHashSet<>();

    PlanBuilder(Arguments arguments) {
        this.arguments = arguments;
    }

    JobGraph graph() {
        if (!reads) {
            throw new JobDefinitionException("the job reads nothing: begin with readText() or another read method");
        }
        if (ends.isEmpty()) {
            throw new JobDefinitionException(
                    "the job has no end: finish it with writeText(), another write method or discard()");
        }
        if (!unused.isEmpty()) {
            throw new JobDefinitionException(
                    "the job makes a data set that it doesn't use: filter, map and all others leave"
                            + " theirs as it is and return a new one; go on with that, or leave out what made it");
        }
        JobGraph graph = new JobGraph(
                nodes, ends, List.copyOf(outputNames), values, new JobTraits(deterministic, inMemory, saving));
        return saving.isPresent() ? graph.intoDataSet() : graph;
    }

    @Override
    public Arguments arguments() {
        return arguments;
    }

    @Override
    public DataSet<Utf8> readText(String... inputs) {
        return read(new SourceKind.Lines(false), ElementType.of(Type.TEXT), inputs);
    }

    @Override
    public DataSet<Utf8> readNumberedText(String... inputs) {
        return read(new SourceKind.Lines(true), ElementType.of(Type.TEXT), inputs);
    }

    @Override
    public <R extends Record> DataSet<R> readTsv(Class<R> record, String... inputs) {
        RecordType<R> type = Type.record(record);
        type.checkText(true);
        return readText(inputs).flatMap(type, (line, out) -> out.emit(type.parse(line)));
    }

    @Override
    public DataSet<Utf8> readFixed(int recordBytes, String... inputs) {
        if (recordBytes < 1 || recordBytes > 1 << 28) {
            throw new JobDefinitionException(
                    "readFixed(" + recordBytes + "): the length of a record must be from 1 to " + (1 << 28) + " bytes");
        }
        return read(new SourceKind.Fixed(recordBytes), ElementType.of(Type.TEXT), inputs);
    }

    @Override
    public DataSet<Document> readDocuments(String... inputs) {
        return read(
                new SourceKind.Documents(),
                ElementType.none("documents cannot be written or grouped as they are: make text or records of them"
                        + " first, with map or flatMap"),
                inputs);
    }

    @Override
    public <K, V> Keyed<K, V> load(String name, Class<K> keyClass, Class<V> valueClass) {
        return stored(name, Type.of(keyClass), Type.of(valueClass), Optional.empty());
    }

    @Override
    public <K, V> Keyed<K, V> load(String name, Class<K> keyClass, Class<V> valueClass, Collection<? extends K> keys) {
        Type<K> keyType = Type.of(keyClass);
        SortedSet<Utf8> encoded = new TreeSet<>();
        keys.forEach(key -> encoded.add(Encoding.of(keyType, key)));
        return stored(name, keyType, Type.of(valueClass), Optional.of(encoded));
    }

    private <K, V> Keyed<K, V> stored(String name, Type<K> keyType, Type<V> valueType, Optional<SortedSet<Utf8>> keys) {
        ElementType key = ElementType.of(keyType);
        ElementType value = ElementType.of(valueType);
        var source = new SourceKind.Stored(
                DataSetNames.check(name), new Written(Optional.of(key.type()), value.type()), keys);
        reads = true;
        return made(new Pairs<>(this, new Node.Read(source, List.of(source.input())), key, value));
    }

    @Override
    public DataSet<Long> generate(int tasks) {
        if (tasks < 1 || tasks > MOST_TASKS) {
            throw new JobDefinitionException("generate(" + tasks + "): a job has 1 to " + MOST_TASKS + " tasks");
        }
        return read(new SourceKind.Generated(tasks), ElementType.of(Type.LONG));
    }

    @Override
    @SuppressWarnings("unchecked") // an array of R..., which only tells its class
    public <R> DataSet<R> of(List<R> records, R... type) {
        List<Object> all = erase(List.copyOf(records));
        RecordStep each = new RecordStep.FlatMap((number, out) -> all.forEach(out::emit));
        DataSet<Long> once = generate(1);
        use(once);
        Node node = new Node.Step(nodes.all().get(nodes.all().size() - 1), each);
        return made(new Records<>(this, node, ElementType.inferred(type)));
    }

    @Override
    public Shared<Notes> notes() {
        return value(new JobValue.JobNotes(nodes.all().size()));
    }

    @Override
    public Counter counter(String name) {
        for (JobValue<?> value : values) {
            if (value instanceof JobValue.JobCounter counter && counter.name().equals(name)) {
                return counter; // Two would count twice.
            }
        }
        long inUse =
                values.stream().filter(JobValue.JobCounter.class::isInstance).count();
        CounterNames.refusal(name, (int) inUse).ifPresent(refusal -> {
            throw new JobDefinitionException(refusal);
        });
        return value(new JobValue.JobCounter(name, nodes.all().size()));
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

    private <T> DataSet<T> read(SourceKind kind, ElementType type, String... inputs) {
        for (String name : inputs) {
            if (!INPUT_NAME.matcher(name).matches()) {
                throw new JobDefinitionException("'" + name + "' can't be the name of an input, which is a word such as"
                        + " 'users': the place is given when the job is run, as in users=PATH");
            }
        }
        reads = true;
        return made(new Records<>(this, new Node.Read(kind, List.of(inputs)), type));
    }

    /** Begins the body of a loop. The next node has to be the input of its rounds. */
    void beginLoop() {
        if (isInLoop()) {
            throw new JobDefinitionException(
                    "a loop stands in the body of another one, which can't be: make one loop of both, or two jobs");
        }
        loop = nodes.all().size();
    }

    void endLoop() {
        loop = JobValue.NO_LOOP;
    }

    /** Returns the loop whose body is being defined, as {@link JobValue#loop} names it. */
    int loop() {
        return loop;
    }

    private boolean isInLoop() {
        return loop != JobValue.NO_LOOP;
    }

    /** What the nodes of the job are. */
    DataNodes nodes() {
        return nodes;
    }

    /** Notes a value that functions can ask for. */
    <V extends JobValue<?>> V value(V value) {
        value.definedIn(loop);
        values.add(value);
        return value;
    }

    /** Notes a data set that has to be used. */
    <S> S made(S dataSet) {
        unused.add(dataSet);
        if (isInLoop()) {
            loops.put(dataSet, loop);
        }
        return dataSet;
    }

    /** Notes that a data set is used. */
    void use(Object dataSet) {
        int madeIn = loops.getOrDefault(dataSet, loop);
        if (madeIn != loop) {
            throw new JobDefinitionException(Call.present() + " uses a data set of the body of "
                    + nodes.call(nodes.all().get(madeIn)) + " after that loop has ended: only what the body returns"
                    + " leaves the loop, so return it, or write it in the body with writeText(name)");
        }
        unused.remove(dataSet);
    }

    /** Makes pairs that have been used for it a named data set. */
    void save(Node pairs, Written types, Saving target) {
        if (isInLoop()) {
            throw new JobDefinitionException(
                    "a data set is saved when the job ends, not in each round: save what rounds(...) returns");
        }
        saving = Optional.of(target);
        end(Ending.of(pairs, Optional.of(types), OutputFormat.TABLE));
    }

    /** Writes a data set that has been used for it. */
    void end(Ending end) {
        if (saving.isPresent() && !ends.isEmpty()) {
            throw new JobDefinitionException(
                    "a job that saves a data set has no other output, since the two could not appear at once: make two jobs of it");
        }
        boolean isAlone = end.naming().isEmpty() || (isInLoop() && end.format() != OutputFormat.TEXT_BY_NAME);
        if (!ends.isEmpty() && (isAlone || ends.get(0).naming().isEmpty())) {
            throw new JobDefinitionException(
                    "a job has one output, or several with names: call one write method or discard(), once, or"
                            + " writeText(name) for each");
        }
        if (isInLoop() && isAlone) {
            throw new JobDefinitionException(
                    end.format() == OutputFormat.DISCARD
                            ? "discard() cannot be called in the body of a loop: call it on the result of rounds(...)"
                            : "each round would write the same output: give it a name with writeText(name)");
        }
        // What was made before the round is written by each round, too.
        ends.add(isInLoop() && nodes.number(end.data()) <= loop ? end.of(nodes.copy(end.data())) : end);
    }

    /** Writes a data set that has been used for it to the outputs that a function names. */
    void endBy(Node data, Mapper<Object, String> name, Written types) {
        // Outputs are written by the last step of the job, but a function in a loop has to run in its round.
        end(
                isInLoop()
                        ? Ending.of(nodes.tagged(data, Named.tag(name)), Named.byTag(), types)
                        : Ending.of(data, Named.by(name), types));
    }

    /** Notes the name of an output, which no other data set may have. */
    RecordStep output(String name) {
        OutputNames.refusal(name).ifPresent(refusal -> {
            throw new JobDefinitionException(refusal);
        });
        if (!outputNames.add(name)) {
            throw new JobDefinitionException("two data sets are written to the output '" + name
                    + "': give them names of their own, or write a union");
        }
        return Named.by(element -> name);
    }

    /** Types and functions are used only with the values that the typed interfaces let through. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    static <E> E erase(Object typed) {
        return (E) typed;
    }
}
