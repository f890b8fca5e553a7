package dev.jangada.scripts.streaming;

import dev.jangada.api.Command;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.pipe.CommandException;
import dev.jangada.pipe.PipeOperator;
import dev.jangada.planner.graph.StatedCode;
import dev.jangada.planner.transform.Pair;
import dev.jangada.scripts.json.JsonStrings;
import dev.jangada.scripts.table.LinesOrRows;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.usercode.CallSite;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The job that {@code jangada stream --mapper CMD --reducer CMD} submits. {@link StreamingOptions} reads its arguments.
 */
public final class StreamingJob implements JobDefinition, StatedCode {
    /** A line for a named output, whose text is the line without the name. */
    private static final Type<Utf8> NAMED_LINE = new Type<>() {
        @Override
        public String name() {
            return "named line";
        }

        @Override
        public void encode(Utf8 line, ByteSink out) {
            JsonStrings.append(line, out);
        }

        @Override
        public Decoder<Utf8> decoder() {
            return Utf8::wrap;
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            Utf8 line = Utf8.wrap(bytes, offset, length);
            JsonStrings.append(line.slice(line.indexOf('\t') + 1), out);
        }
    };

    @Override
    public void define(JobBuilder job) {
        StreamingOptions options = new StreamingOptions(job.arguments());
        UnaryOperator<Command> configure = options.commandOptions(job);
        Function<String, Command> commands = text -> configure.apply(CommandLines.parse(text));
        if (options.flag("non-deterministic")) {
            job.nonDeterministic();
        }
        DataSet<Utf8> input = job.read(
                options.flag("rows-as-json") ? new JsonView(TableOptions.DEFAULT, false) : LinesOrRows.INSTANCE);
        DataSet<Utf8> mapped = labelled(
                "mapper",
                options.code("mapper", "files"),
                () -> options.text("mapper")
                        .map(commands)
                        .map(mapper -> input.transform(Type.TEXT, () -> new MapperOperator(mapper)))
                        .orElseGet(() -> input.map(Lines::withoutCr)));
        DataSet<Utf8> result = options.flag("map-only") ? mapped : reduce(mapped, options, commands);
        CallSite.as("output", "", () -> {
            if (options.flag("named-outputs")) {
                result.flatMap(NAMED_LINE, (line, out) -> out.emit(line))
                        .write(Text.outputBy(StreamingJob::outputName));
            } else {
                result.writeText();
            }
            return result;
        });
    }

    private static DataSet<Utf8> reduce(
            DataSet<Utf8> mapped, StreamingOptions options, Function<String, Command> commands) {
        KeyFields fields = new KeyFields(options);
        String keys = options.code("key-fields", "separator", "partition-fields", "sort");
        String code = options.code("reducer", "files", "all-files");
        Optional<String> reducer = options.text("reducer");
        Optional<String> combiner = options.text("combiner");
        if (combiner.filter(BuiltInReducers.NAMES::contains).isPresent()) {
            throw new JobDefinitionException(combiner.get() + " cannot be a --combiner: use --reducer " + combiner.get()
                    + ", which also combines");
        } else if (reducer.filter(BuiltInReducers.NAMES::contains).isPresent()) {
            if (combiner.isPresent() || fields.isCustom()) {
                throw new JobDefinitionException("--reducer " + reducer.get() + " combines and orders its keys itself:"
                        + " remove --combiner, --sort and --partition-fields");
            }
            return labelled(reducer.get(), keys, () -> BuiltInReducers.reduce(reducer.get(), mapped, fields));
        }
        boolean isChecked = combiner.equals(reducer) && !options.flag("non-deterministic");
        DataSet<Utf8> combined = labelled(
                "combiner",
                options.code("combiner", "files"),
                () -> combiner.map(commands)
                        .map(command -> mapped.transform(
                                Type.TEXT, () -> new CombinerOperator(command, new KeyFields(options), isChecked)))
                        .orElse(mapped));
        return labelled(reducer.isPresent() ? "reducer" : "sort", keys, () -> {
            DataSet<Pair> sorted = fields.split(combined).sortWithinPartitions().map(Pair::new);
            return reducer.map(commands)
                    .map(command -> CallSite.withCode(code, () -> pipe(sorted, command, fields)))
                    .orElseGet(() -> lines(sorted, fields));
        });
    }

    private static DataSet<Utf8> pipe(DataSet<Pair> sorted, Command reducer, KeyFields fields) {
        PipeOperator.LineWriter<Pair> writer = (pair, line) -> {
            fields.join((Utf8) pair.key(), (Utf8) pair.value(), true, line);
            line.write((byte) '\n');
        };
        return sorted.transform(
                        Type.TEXT,
                        () -> new PipeOperator<>(() -> HadoopVariables.forTask(reducer, false), writer, line -> line))
                .map(Lines::withoutCr);
    }

    private static DataSet<Utf8> lines(DataSet<Pair> sorted, KeyFields fields) {
        ByteSink line = new ByteSink(256);
        return sorted.flatMap(Type.TEXT, (pair, out) -> {
            line.clear();
            fields.join((Utf8) pair.key(), (Utf8) pair.value(), false, line);
            out.emit(JsonStrings.view(line));
        });
    }

    private static String outputName(Utf8 line) {
        if (line.indexOf('\t') < 0) {
            throw CommandException.permanent("with --named-outputs, each line must start with the name of an output and"
                    + " a tab, but the command wrote " + PrintableText.quoted(line.toString(StandardCharsets.UTF_8)));
        }
        return line.slice(0, line.indexOf('\t')).toString();
    }

    @Override
    public boolean covers(String argument) {
        return argument.matches("streaming\\.(mapper|combiner|reducer|files|all-files)");
    }

    /** Names the operators after the option that they implement, and not after a line of this class. */
    private static DataSet<Utf8> labelled(String label, String code, Supplier<DataSet<Utf8>> operators) {
        return CallSite.withCode(code, () -> CallSite.as(label, "", operators));
    }
}
