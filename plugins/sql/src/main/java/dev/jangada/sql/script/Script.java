package dev.jangada.sql.script;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.script.Tokens.Edit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The statements of a script. Its views and tables become common table expressions of the queries after them, so a
 * query is self-contained apart from the macros. Parsing needs no DuckDB. Not modified after construction.
 */
public final class Script {
    /** These settings concern only the speed or the terminal of one DuckDB process. */
    private static final List<String> IGNORED_SETTINGS = List.of(
            "threads",
            "worker_threads",
            "memory_limit",
            "max_memory",
            "temp_directory",
            "max_temp_directory_size",
            "preserve_insertion_order",
            "enable_progress_bar",
            "disable_progress_bar",
            "enable_object_cache",
            "progress_bar_time");

    private final Map<String, String> parameters;
    private final Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<Definition> definitions = new ArrayList<>();
    private final Map<String, List<TableChange.Declared>> declaredColumns =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<Macro> macros = new ArrayList<>();
    private final List<String> queries = new ArrayList<>();
    private final Set<String> usedParameters = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> dropped = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /** The variables that views and macros use. DuckDB would let these see a later value. */
    private final Set<String> capturedVariables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private @Nullable Copy copy;
    private @Nullable String timeZone;
    private boolean explains;

    /** A view or a table. The heading is its name with any names of columns. */
    private record Definition(String name, String heading, Tokens body, boolean isView) {}

    private Script(Map<String, String> parameters) {
        this.parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        this.parameters.putAll(parameters);
    }

    /**
     * Parses a script.
     *
     * @param parameters the value of each parameter as SQL, by its name or its number from 1
     * @throws JobDefinitionException if the script has no query, or a statement that a job cannot run
     */
    public static Script parse(String text, Map<String, String> parameters) {
        Script script = new Script(parameters);
        for (Tokens statement : Tokens.of(withoutDotCommands(text)).split(";")) {
            if (script.copy != null) {
                throw refusal("a job has one output, so COPY must be the last statement", statement);
            }
            script.add(Tokens.of(script.withValues(statement)));
        }
        if (script.queries.isEmpty()) {
            throw new JobDefinitionException("the script has no result: end it with a query, or with COPY ... TO");
        }
        for (String name : parameters.keySet()) {
            if (!script.usedParameters.contains(name)) {
                throw new JobDefinitionException("the query has no parameter $" + name + ": remove its value");
            }
        }
        return script;
    }

    /** Removes the lines that only configure DuckDB's shell. */
    private static String withoutDotCommands(String text) {
        Tokens tokens = Tokens.of(text);
        for (int i = 0; i < tokens.size(); i++) {
            if (tokens.is(i, ".")
                    && (i == 0 || tokens.is(i - 1, ";"))
                    && tokens.is(i + 1, "timer", "mode", "maxrows", "maxwidth", "headers", "echo", "bail")) {
                String rest = tokens.text(i, tokens.size());
                return tokens.text(0, i)
                        + withoutDotCommands(rest.substring(
                                rest.lines().findFirst().orElseThrow().length()));
            }
        }
        return text;
    }

    private String withValues(Tokens statement) {
        List<Edit> edits = new ArrayList<>();
        int anonymous = 0;
        for (int i = 0; i < statement.size(); i++) {
            if (statement.kind(i) == Tokens.Kind.PARAMETER
                    && statement.text(i).length() + (statement.is(i, "?") ? 1 : 0) > 1) {
                String name = statement.is(i, "?")
                        ? String.valueOf(++anonymous)
                        : statement.text(i).substring(1);
                String value = parameters.getOrDefault(name, variables.get(name));
                if (value == null) {
                    throw new JobDefinitionException("the parameter $" + name + " has no value: give --param " + name
                            + "=VALUE, or pass params in a program");
                }
                usedParameters.add(name);
                edits.add(new Edit(i, i + 1, enclosed(value)));
            } else if (statement.skip(i, "getvariable", "(") > i
                    && statement.kind(i + 2) == Tokens.Kind.STRING
                    && statement.is(i + 3, ")")) {
                if (statement.is(0, "create")
                        && !statement.is(statement.find(0, "view", "macro", "function", "table"), "table")) {
                    capturedVariables.add(statement.content(i + 2));
                }
                edits.add(new Edit(i, i + 4, enclosed(variables.getOrDefault(statement.content(i + 2), "NULL"))));
            }
        }
        return statement.edited(edits);
    }

    /** A path after FROM or TO cannot be in parentheses, and a list after IN would get another meaning. */
    private static String enclosed(String value) {
        Tokens tokens = Tokens.of(value);
        boolean isList = tokens.is(0, "[") && tokens.afterBrackets(0) == tokens.size();
        return tokens.size() == 1 || isList ? value : "(" + value + ")";
    }

    private void add(Tokens statement) {
        if (statement.is(0, "create")) {
            create(statement);
        } else if (statement.is(0, "set", "pragma")) {
            set(statement);
        } else if (statement.is(0, "copy")) {
            copy = Copy.parse(statement);
            queries.add(withDefinitions(Tokens.of(copy.query())));
        } else if (statement.is(0, "explain")) {
            explains = true;
            add(statement.slice(statement.skip(1, "analyze"), statement.size()));
        } else if (statement.is(0, "insert", "update", "delete")) {
            change(statement);
        } else if (statement.is(0, "alter", "merge", "truncate")) {
            throw TableChange.unsupported(statement);
        } else if (statement.is(0, "attach", "use", "export", "import", "call", "prepare", "execute", "reset")) {
            throw refusal("a job has no database, and reads only files: remove the statement", statement);
        } else if (statement.is(0, "drop")) {
            drop(statement);
        } else if (!statement.is(0, "install", "load", "begin", "commit", "checkpoint", "analyze")) {
            queries.add(withDefinitions(Tokens.of(asQuery(statement))));
        }
    }

    private void change(Tokens statement) {
        String name = TableChange.tableOf(statement);
        if (definitions.stream().anyMatch(each -> each.isView && each.name.equalsIgnoreCase(name))
                || !isDefined(name)) {
            throw refusal("a script can change only a table that it has created", statement);
        }
        String query = TableChange.query(statement, declaredColumns.getOrDefault(name, List.of()));
        define(new Definition(name, SqlText.identifier(name), Tokens.of(query), false), statement);
    }

    private void define(Definition next, Tokens statement) {
        for (Definition view : definitions) {
            // DuckDB would let the view see the new rows.
            if (view.isView
                    && !view.name.equalsIgnoreCase(next.name)
                    && isDefined(next.name)
                    && mentions(view.body, next.name)) {
                throw refusal(
                        "the view " + view.name + " uses " + next.name
                                + ": create the view after the last change, or choose another name",
                        statement);
            }
        }
        definitions.add(next);
    }

    private void drop(Tokens statement) {
        String name = statement.content(statement.skip(2, "if", "exists"));
        dropped.add(name);
    }

    private void create(Tokens statement) {
        int kind = statement.skip(statement.skip(statement.skip(1, "or", "replace"), "temp"), "temporary");
        int name = statement.skip(kind + 1, "if", "not", "exists");
        int as = statement.is(name + 1, "(") ? statement.afterBrackets(name + 1) : name + 1;
        boolean isEmptyTable = statement.is(kind, "table") && statement.is(name + 1, "(") && as == statement.size();
        if (statement.is(kind, "index") || statement.is(kind + 1, "index")) {
            return;
        } else if (!statement.is(kind, "view", "table", "macro", "function")
                || !(statement.is(as, "as") || isEmptyTable)) {
            throw refusal(
                    statement.is(kind, "secret") || statement.is(kind + 1, "secret")
                            ? "workers have their own credentials: remove CREATE SECRET"
                            : "a script can create only views, macros and tables, and their names cannot have a dot",
                    statement.slice(0, Math.min(statement.size(), kind + 2)));
        }
        String given = statement.content(name);
        boolean exists =
                !dropped.remove(given) && definitions.stream().anyMatch(each -> each.name.equalsIgnoreCase(given));
        if (statement.is(kind, "macro", "function")) {
            if (macros.stream().anyMatch(macro -> macro.name().equalsIgnoreCase(given))) {
                throw refusal("a macro can have only one definition: rename one of them", statement);
            }
            boolean isTable = statement.is(as + 1, "table");
            String body = isTable
                    ? withDefinitions(statement.slice(as + 2, statement.size()))
                    : statement.text(as + 1, statement.size());
            macros.add(new Macro(
                    given,
                    statement.text(name, as + (isTable ? 2 : 1)) + " " + body,
                    isTable ? body : "SELECT " + body));
        } else if (exists && name == kind + 1 && !statement.is(1, "or")) {
            throw refusal(given + " exists already: write CREATE OR REPLACE, or choose another name", statement);
        } else if (!exists || name == kind + 1) {
            List<TableChange.Declared> columns =
                    isEmptyTable ? TableChange.columns(statement.slice(name + 2, as - 1)) : List.of();
            declaredColumns.put(given, columns);
            Tokens body =
                    isEmptyTable ? Tokens.of(TableChange.empty(columns)) : statement.slice(as + 1, statement.size());
            define(
                    new Definition(
                            given,
                            statement.text(name, isEmptyTable ? name + 1 : as),
                            body,
                            statement.is(kind, "view")),
                    statement);
        }
    }

    private boolean isDefined(String name) {
        return definitions.stream().anyMatch(each -> each.name.equalsIgnoreCase(name));
    }

    private static boolean mentions(Tokens text, String name) {
        return IntStream.range(0, text.size()).anyMatch(i -> text.content(i).equalsIgnoreCase(name));
    }

    private void set(Tokens statement) {
        int name = statement.skip(statement.skip(statement.skip(1, "global"), "session"), "local");
        String setting = statement.content(name).toLowerCase(Locale.ROOT);
        if (statement.is(1, "variable") && statement.is(3, "=", "to")) {
            if (capturedVariables.contains(statement.content(2))) {
                throw refusal("an earlier view or macro uses this variable: set it once, before them", statement);
            }
            variables.put(statement.content(2), statement.text(4, statement.size()));
        } else if ((setting.equals("timezone") || statement.skip(name, "time", "zone") > name)) {
            if (!queries.isEmpty() || definitions.stream().anyMatch(each -> !each.isView)) {
                throw refusal("a job has one time zone: set it before the first table or query", statement);
            }
            timeZone = statement.content(statement.size() - 1);
        } else if (!IGNORED_SETTINGS.contains(setting)) {
            throw refusal(
                    "a script can set only the time zone and variables: remove the statement",
                    statement.slice(0, name + 1));
        }
    }

    /** A name that is defined again starts a nested scope, in which its new definition can read the old one. */
    private String withDefinitions(Tokens query) {
        List<Definition> needed = new ArrayList<>();
        for (int i = definitions.size() - 1; i >= 0; i--) {
            String name = definitions.get(i).name;
            if (mentions(query, name)
                    || needed.stream().anyMatch(each -> mentions(each.body, name))
                    || macros.stream().anyMatch(macro -> mentions(Tokens.of(macro.body()), name))) {
                needed.add(definitions.get(i));
            }
        }
        String text = query.toString();
        boolean isPlain = query.is(0, "select", "from", "pivot", "unpivot");
        while (!needed.isEmpty()) {
            Deque<String> scope = new ArrayDeque<>();
            Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            while (!needed.isEmpty() && names.add(needed.get(0).name)) {
                Definition each = needed.remove(0);
                scope.addFirst(each.heading + " AS (" + asQuery(each.body) + ")");
            }
            text = "WITH " + String.join(",\n", scope) + "\n"
                    + (isPlain ? text : "FROM (" + asQuery(Tokens.of(text)) + ")");
            isPlain = false;
        }
        return text;
    }

    /** Without FROM, DESCRIBE and SUMMARIZE would look for their table in the catalog. */
    private static String asQuery(Tokens query) {
        boolean namesTable =
                query.size() == 2 ? !query.is(1, "tables", "databases") : ReaderCall.isReader(query.text(1));
        return query.is(0, "describe", "summarize") && namesTable
                ? query.text(0) + " FROM " + query.text(1, query.size())
                : query.toString();
    }

    static JobDefinitionException refusal(String problem, Tokens statement) {
        return new JobDefinitionException(problem + " (at " + PrintableText.quoted(statement.toString()) + ")");
    }

    /** Returns the macros, in the order of their definition. */
    public List<Macro> macros() {
        return List.copyOf(macros);
    }

    /** Returns the queries. The last is the result, and is that of COPY if there is one. */
    public List<String> queries() {
        return List.copyOf(queries);
    }

    public Optional<Copy> copy() {
        return Optional.ofNullable(copy);
    }

    public Optional<String> timeZone() {
        return Optional.ofNullable(timeZone);
    }

    /** Returns whether the script asks for its plan. */
    public boolean explains() {
        return explains;
    }
}
