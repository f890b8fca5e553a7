package dev.jangada.sql.job;

import static dev.jangada.sql.duck.SqlText.identifier;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.api.Resources;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.ByteSizes;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.physical.StagedStep;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.logical.BoundQuery;
import dev.jangada.sql.logical.Plan;
import dev.jangada.sql.logical.Syntax;
import dev.jangada.sql.logical.Translator;
import dev.jangada.sql.physical.Branch;
import dev.jangada.sql.physical.Channel;
import dev.jangada.sql.physical.Distributor;
import dev.jangada.sql.physical.Fragment;
import dev.jangada.sql.physical.Sizing;
import dev.jangada.sql.script.Macro;
import dev.jangada.sql.table.PathColumns;
import dev.jangada.sql.table.PrunedFiles;
import dev.jangada.sql.table.Table;
import dev.jangada.sql.table.TableAccess;
import dev.jangada.sql.table.TablePlanner;
import dev.jangada.sql.table.TableSplitting;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.model.FilePruner;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/** Plans the stages of a query. The first planning attempt surveys the tables and binds the query. Immutable. */
public record QueryOperator(Query query, Statement statement, ResultSink sink) implements StagedOperator {
    /**
     * Each planning attempt repeats the decisions of the earlier ones. Raise the number with any change that could
     * alter them.
     */
    private static final String VERSION = "DuckDB " + Duck.VERSION + " with planner 12";

    /** A guess for the size of Parquet data after decoding. */
    private static final int COMPRESSION_RATIO = 4;

    private static final int HASH_DIGITS = 24;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The last translation in this JVM, which the next step of the same query needs again. */
    private static final AtomicReference<Map.@Nullable Entry<BoundQuery, Translator.Result>> TRANSLATED =
            new AtomicReference<>();

    /**
     * One query of a script.
     *
     * @param label tells it from the others
     * @param written the query as the script has it
     * @param isKnown whether the text is available before any step has run
     * @param isResult whether the user sees its rows
     */
    record Statement(String label, String written, Supplier<String> text, boolean isKnown, boolean isResult) {}

    /**
     * What a planning attempt passes to the next.
     *
     * @param results those of the planned stages. The last is only expected
     * @param stages a hash of what each of these stages computes
     */
    record State(
            Duck.Settings settings,
            Sizing sizing,
            BoundQuery query,
            List<Distributor.Measurement> results,
            List<String> stages) {}

    /** What it passes to its tasks. The state and the bits of the excluded files are in Base64. */
    record Planned(
            Duck.Settings settings,
            Sizing sizing,
            Fragment fragment,
            Guesses guesses,
            Set<Integer> keeps,
            int stagesLeft,
            String excluded,
            String state) {}

    @Override
    public String id() {
        return OperatorCode.digest(statement.label()
                + statement.written()
                + query.script().macros()
                + query.script().timeZone()
                + query.inputs()
                + query.dataSets().keySet()
                + query.options());
    }

    @Override
    public List<String> inputNames() {
        return List.copyOf(query.inputs().values());
    }

    /** DuckDB writes the rows of a block in any order. */
    @Override
    public boolean writesSameBytes() {
        return false;
    }

    @Override
    public void check(StagePlanning planning) throws Exception {
        if (statement.isKnown()) {
            try (Duck duck = new Duck(planning, query.settings(), Duck.Mode.PLAN)) {
                bind(duck, planning, List.of());
            }
        }
    }

    /**
     * Returns the bound query, or empty if it reads a data set whose columns are not known yet.
     *
     * @param known the tables of data sets that have been examined before
     */
    private Optional<BoundQuery> bind(Duck duck, StagePlanning planning, List<Table> known) throws Exception {
        if (!statement.isKnown() && planning.measured().isEmpty()) {
            return Optional.empty();
        }
        String text = statement.text().get();
        List<Macro> macros = query.script().macros();
        Syntax.Uses uses = new Syntax(duck).checkQuery(text, macros, query.tables());
        Map<Table, Map<String, Long>> tables = new LinkedHashMap<>();
        for (String name : query.inputs().keySet()) {
            if (uses.tables().contains(name.toLowerCase(Locale.ROOT))) {
                TablePlanner survey =
                        new TablePlanner(duck, planning, name, query.inputOf(name), query.optionsOf(name));
                Table table = survey.run(uses.copied()::contains, sink.writesText());
                tables.put(table, survey.distinctValues(table));
            } else { // DuckDB can then suggest the name.
                duck.rows("CREATE TEMP VIEW " + identifier(name) + " AS SELECT error('the table was not surveyed')");
            }
        }
        for (String name : query.dataSets().keySet()) {
            Optional<Table> table =
                    known.stream().filter(each -> each.name().equals(name)).findFirst();
            table = table.isPresent() ? table : tableOf(name, duck, planning);
            if (table.isEmpty()) {
                return Optional.empty();
            }
            tables.put(table.get(), Map.of());
        }
        BoundQuery bound = BoundQuery.of(duck, text, macros, tables);
        sink.check(duck, bound.result());
        return Optional.of(bound);
    }

    /** Returns the table of a data set, or empty if it has not been computed and its columns are not known. */
    private Optional<Table> tableOf(String name, Duck duck, StagePlanning planning) throws Exception {
        int result = StagedOperator.resultOfInput(query.dataSets().headMap(name).size());
        OptionalLong bytes = planning.bytes(result);
        int parts = bytes.isPresent() ? planning.parts(result) : 1;
        List<Path> files = new ArrayList<>();
        Optional<Query.Columns> declared = Objects.requireNonNull(
                        query.dataSets().get(name))
                .filter(columns -> columns.isExact() || bytes.isEmpty());
        if (declared.isPresent()) {
            files.add(Files.write(duck.newFile(), declared.get().emptyFile().toByteArray()));
        } else if (bytes.isEmpty()) {
            return Optional.empty();
        }
        for (int part = 0; part < parts && files.isEmpty(); part++) {
            planning.read(result, part, 0, 1, Blocks.joining(duck, files));
        }
        if (files.isEmpty()) {
            throw new FormatException("the table " + name
                    + " has no rows, so its columns are unknown: declare them, as in options={\"" + name
                    + ".schema\": {\"word\": str}}");
        }
        List<Column> columns = duck.describe("FROM " + Blocks.reader(files));
        Size size = new Size(bytes.orElse(0) * COMPRESSION_RATIO / Column.width(columns), bytes.orElse(0));
        return Optional.of(Table.ofDataSet(name, columns, size, parts));
    }

    /**
     * Plans this query with the sizes that the finished stages have measured, and compares the stages. If more memory
     * would have changed them, the query keeps its tasks and its strategies, and each task gets the new memory.
     */
    @Override
    public Optional<Continuation> resume(byte[] previous, StagePlanning planning) throws Exception {
        State old = decode(previous, State.class);
        List<Table> dataSets = old.query().tables().stream()
                .filter(table -> table.kind() == Table.Kind.DATA_SET)
                .toList();
        if (!dataSets.stream()
                .map(Table::name)
                .toList()
                .equals(List.copyOf(query.dataSets().keySet()))) {
            return Optional.empty();
        }
        Optional<BoundQuery> bound;
        try (Duck duck = new Duck(planning, query.settings(), Duck.Mode.PLAN)) {
            bound = bind(duck, planning, dataSets);
        }
        Sizing wanted = query.sizing(planning);
        // A task that has less memory than it was planned for may fail.
        boolean mayKeepSizing = wanted.memoryBytes() > old.sizing().memoryBytes();
        for (Sizing sizing : bound.isEmpty() ? List.<Sizing>of() : List.of(wanted, old.sizing())) {
            State state = new State(query.settings(), sizing, bound.get(), old.results(), old.stages());
            List<Fragment> fragments = schedule(state, planning).fragments();
            int finished = old.stages().size();
            if ((sizing.equals(wanted) || mayKeepSizing)
                    && fragments.size() > finished
                    && hashes(state, fragments.subList(0, finished)).equals(old.stages())) {
                Set<Integer> reads = readsOf(fragments.subList(finished, fragments.size()));
                reads.removeIf(stage -> stage >= finished);
                String caveat = "they were planned for a memory of " + ByteSizes.format(sizing.memoryBytes())
                        + ", which can affect the last digits of a sum and any order that the query leaves open";
                return Optional.of(
                        new Continuation(Utf8.wrap(encode(state)), reads, sizing.equals(wanted) ? "" : caveat));
            }
        }
        return Optional.empty();
    }

    /** Hashes all that decides the results of some fragments. */
    private List<String> hashes(State state, List<Fragment> fragments) throws IOException {
        List<String> hashes = new ArrayList<>();
        for (Fragment fragment : fragments) {
            StringBuilder text = new StringBuilder(JSON.writeValueAsString(fragment))
                    .append(state.settings().timeZone())
                    .append(state.query().macros());
            for (TableAccess scan : fragment.branch().scans()) {
                text.append(query.inputOf(scan.table().name()))
                        .append(state.sizing().splitBytes(scan.table()));
            }
            hashes.add(OperatorCode.digest(text.toString()).substring(0, HASH_DIGITS));
        }
        return hashes;
    }

    private static Set<Integer> readsOf(List<Fragment> fragments) {
        return fragments.stream()
                .flatMap(each -> each.reads(Channel.Share.values()).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public byte[] plan(byte[] previous, StagePlanning planning) throws Exception {
        if (previous.length == 0) {
            try (Duck duck = new Duck(planning, query.settings(), Duck.Mode.PLAN)) {
                Optional<BoundQuery> bound = bind(duck, planning, List.of());
                Sizing sizing = query.sizing(planning);
                return bound.isEmpty()
                        ? previous
                        : next(new State(query.settings(), sizing, bound.get(), List.of(), List.of()), planning);
            }
        }
        State state = decode(previous, State.class);
        List<Distributor.Measurement> results = new ArrayList<>(state.results());
        int last = results.size() - 1;
        results.set(
                last,
                new Distributor.Measurement(
                        planning.measured().orElse(results.get(last).size()), planning.parts(last)));
        return next(new State(state.settings(), state.sizing(), state.query(), results, state.stages()), planning);
    }

    private Distributor.Schedule schedule(State state, StagePlanning planning) throws Exception {
        Translator.Result translated = translate(state, planning);
        Plan.Output output = translated.output();
        return new Distributor(state.sizing(), List.copyOf(query.dataSets().keySet()), translated, state.results())
                .cut(
                        new Plan.Output(
                                sink.wanted(statement.isResult() ? query.limited(output.plan()) : output.plan()),
                                output.columns()),
                        state.query().result());
    }

    private byte[] next(State state, StagePlanning planning) throws Exception {
        Distributor.Schedule schedule = schedule(state, planning);
        int stage = state.results().size();
        Fragment fragment = schedule.fragments().get(stage);
        // Other sizes can change the later fragments, but not which of the stored results they need.
        List<Fragment> later =
                schedule.fragments().subList(stage + 1, schedule.fragments().size());
        Set<Integer> keeps = readsOf(later);
        List<String> stages = new ArrayList<>(state.stages());
        stages.addAll(hashes(state, later.isEmpty() ? List.of() : List.of(fragment))); // Only later stages need them.
        byte[] carried = later.isEmpty()
                ? new byte[0]
                : encode(new State(
                        state.settings(),
                        state.sizing(),
                        state.query(),
                        schedule.results().subList(0, stage + 1),
                        stages));
        if (carried.length > StagePlan.MAX_STATE_BYTES) {
            throw new FormatException("the query and the schemas of its tables take more than "
                    + ByteSizes.format(StagePlan.MAX_STATE_BYTES)
                    + " after compression: move long lists of values into a table, or divide the query");
        }
        BitSet excluded = new BitSet();
        for (TableAccess scan : fragment.branch().scans()) {
            // A converted table may have other types than its files.
            boolean mayPrune = !scan.pathFilters().isEmpty()
                    || (scan.table().kind() == Table.Kind.PARQUET
                            && !scan.bounds().isEmpty());
            List<ListedFile> files =
                    mayPrune ? planning.files(query.inputOf(scan.table().name())) : List.of();
            if (!scan.pathFilters().isEmpty() || files.stream().anyMatch(FilePruner::isOfExternalTable)) {
                try (Duck duck = new Duck(planning, state.settings(), Duck.Mode.PLAN)) {
                    excluded = scan.pathFilters().isEmpty()
                            ? PrunedFiles.of(duck, scan, files)
                            : PathColumns.excluded(duck, scan, files);
                }
            }
        }
        Base64.Encoder text = Base64.getEncoder();
        return encode(new Planned(
                state.settings(),
                state.sizing(),
                fragment,
                Guesses.of(state.query()),
                keeps,
                later.size(),
                text.encodeToString(excluded.toByteArray()),
                text.encodeToString(carried)));
    }

    private static Translator.Result translate(State state, StagePlanning planning) throws IOException {
        Map.Entry<BoundQuery, Translator.Result> known = TRANSLATED.get();
        if (known == null || !known.getKey().equals(state.query())) {
            try (Duck duck = new Duck(planning, state.settings(), Duck.Mode.PLAN)) {
                known = Map.entry(state.query(), Translator.translate(duck, state.query()));
            }
            TRANSLATED.set(known);
        }
        return known.getValue();
    }

    @Override
    public StagePlan stage(byte[] plan) {
        if (plan.length == 0) { // Only a preview can lack the columns of a data set.
            return StagedStep.unplanned(
                    "query",
                    IntStream.range(0, query.dataSets().size())
                            .mapToObj(StagedOperator::resultOfInput)
                            .toList());
        }
        Planned planned = decode(plan, Planned.class);
        Fragment fragment = planned.fragment();
        Branch branch = fragment.branch();
        boolean isLast = planned.stagesLeft() == 0;
        String name =
                branch.actions().isEmpty() ? (isLast ? "write" : "exchange") : String.join(", ", branch.actions());
        BitSet excluded = BitSet.valueOf(Base64.getDecoder().decode(planned.excluded()));
        return new StagePlan(
                new StagePlan.Outline(
                        name,
                        branch.notes(),
                        fragment.reads(Channel.Share.values()),
                        fragment.reads(Channel.Share.ALL),
                        planned.stagesLeft()),
                branch.scans().stream()
                        .findFirst()
                        .map(TableAccess::table)
                        .map(table -> new StagePlan.Scan(
                                query.inputOf(table.name()),
                                new TableSplitting(TableOptions.parse(table.options()), excluded),
                                planned.sizing().splitBytes(table))),
                fragment.tasks(),
                isLast ? 0 : fragment.exchange().buckets(),
                planned.keeps(),
                Resources.NONE.memory(planned.settings().memoryBytes()).amounts(),
                Utf8.wrap(Base64.getDecoder().decode(planned.state())),
                task -> {
                    if (fragment.tasks() == 1 && task.index() > 0) {
                        throw new IllegalStateException("a fragment that needs all rows has several tasks");
                    }
                    try (Duck duck = new Duck(
                            task, planned.settings(), branch.spills() ? Duck.Mode.RUN : Duck.Mode.RUN_IN_MEMORY)) {
                        new FragmentRunner(fragment, task, duck, query)
                                .run(Optional.of(sink.knowing(planned.guesses()))
                                        .filter(each -> isLast));
                    }
                });
    }

    private static byte[] encode(Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new DataOutputStream(bytes).writeUTF(VERSION);
        JSON.writeValue(new DeflaterOutputStream(bytes), value);
        return bytes.toByteArray();
    }

    private static <T> T decode(byte[] bytes, Class<T> type) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            String version = in.readUTF();
            if (!version.equals(VERSION)) {
                throw new JobDefinitionException("the query was planned by " + version + ", but this worker has "
                        + VERSION + ": run it again when all workers have the same release");
            }
            return JSON.readValue(new InflaterInputStream(in), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
