package dev.jangada.scripts;

import dev.jangada.api.Command;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.pipe.CommandException;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.DataChannels;
import dev.jangada.pipe.RunningCommand;
import dev.jangada.scripts.json.JsonText;
import dev.jangada.scripts.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the records of a task through functions of a language package, which run in one child process. Owned by the task's
 * thread.
 *
 * <p>The output counts only if it ends with a trailer that has the right number of records. A process that exits early or
 * loses buffered output therefore fails the attempt, whatever its exit code.
 */
final class FunctionOperator implements Operator<Utf8, Utf8> {
    private static final int MAX_BATCH_RECORDS = 1_000;
    private static final int MAX_BATCH_BYTES = 64 << 10;

    private final Call call;
    private final RecordPlaces places = new RecordPlaces(CommandScope.current().inputs());

    @SuppressWarnings("NullAway.Init") // Set by open.
    private Collector<Utf8> out;

    private @Nullable RunningCommand running;
    private int batchStart;
    private int batchRecords;
    private long sent;
    private long received;
    private boolean hasEnded;

    /**
     * What a process has to run.
     *
     * @param context the package's own JSON value from the plan
     * @param functions the ids of the nodes, in the order in which records pass them
     * @param sideInputs supplies the JSON of each side input, by the id of its node
     * @param readsFiles whether the records come straight from files
     */
    record Call(
            Command command,
            Utf8 context,
            List<Integer> functions,
            Map<Integer, Supplier<Utf8>> sideInputs,
            boolean readsFiles) {}

    FunctionOperator(Call call) {
        this.call = call;
    }

    /** Runs the stop condition of a loop, which turns one value into one boolean. */
    static boolean test(Call condition, Utf8 value) throws InterruptedException {
        ConditionResult result = new ConditionResult();
        FunctionOperator operator = new FunctionOperator(condition);
        try {
            operator.open(result, result);
            operator.accept(value);
            operator.finish();
        } finally {
            operator.close();
        }
        return result.holds();
    }

    @Override
    public void open(TaskContext context, Collector<Utf8> collector) {
        out = collector;
    }

    @Override
    public void accept(Utf8 record) throws InterruptedException {
        RunningCommand process = running == null ? start() : running;
        ByteSink input = process.input();
        if (batchRecords++ == 0) {
            batchStart = input.length();
        }
        input.write((byte) (batchRecords == 1 ? '[' : ','));
        JsonText.append(record, input);
        sent++;
        if (call.readsFiles() && out.context().hasLocation()) {
            places.add(out.context());
        }
        if (batchRecords == MAX_BATCH_RECORDS || input.length() - batchStart >= MAX_BATCH_BYTES) {
            input.writeAscii("]\n");
            batchRecords = 0;
            process.sendIfFull();
        }
    }

    private RunningCommand start() {
        ByteSink header = new ByteSink(256);
        header.writeAscii(
                "{\"protocol\":" + ScriptPlan.PROTOCOL + ",\"functions\":" + call.functions() + ",\"context\":");
        JsonText.append(call.context(), header);
        header.writeAscii(",\"side_inputs\":{");
        String separator = "";
        for (Map.Entry<Integer, Supplier<Utf8>> side : call.sideInputs().entrySet()) {
            header.writeAscii(separator + "\"" + side.getKey() + "\":");
            JsonText.append(side.getValue().get(), header);
            separator = ",";
        }
        header.writeAscii("}}\n");
        RunningCommand process = RunningCommand.start(
                call.command(), DataChannels.SEPARATE, CommandScope.current().inputs(), this::receive);
        running = process;
        JsonText.append(JsonText.view(header), process.input());
        return process;
    }

    private void receive(Utf8 line) {
        if (hasEnded || line.isEmpty()) {
            throw violation("wrote " + (hasEnded ? "output after its last line" : "an empty line"));
        } else if (line.byteAt(0) == '[') {
            received += new JsonValue(line).forEachElement(out::emit);
            return;
        }
        Map<String, JsonValue> message = JsonValue.parse(line).members();
        JsonValue error = message.get("error");
        if (error != null) {
            String place = Optional.ofNullable(message.get("record"))
                    .flatMap(record -> places.describe(record.integer()))
                    .map(known -> " (" + known + ")")
                    .orElse("");
            throw CommandException.retryable(error.string() + place);
        }
        JsonValue count = message.get("end");
        if (count == null || count.integer() != received) {
            throw violation(
                    "wrote " + received + " records, which its last line " + new JsonValue(line) + " does not confirm");
        }
        Optional.ofNullable(message.get("counters"))
                .map(JsonValue::members)
                .orElse(Map.of())
                .forEach((name, amount) -> out.context().count(name, amount.integer()));
        hasEnded = true;
    }

    private CommandException violation(String what) {
        return CommandException.retryable("the process `" + call.command() + "` " + what);
    }

    @Override
    public void finish() throws InterruptedException {
        if (running == null) {
            return;
        }
        running.input().writeAscii((batchRecords > 0 ? "]\n" : "") + "{\"end\":" + sent + "}\n");
        running.finish(out.context());
        if (!hasEnded) {
            throw violation("exited before it had sent all of its results: do not end the process in a function");
        }
    }

    @Override
    public void close() {
        if (running != null) {
            running.close();
        }
    }
}
