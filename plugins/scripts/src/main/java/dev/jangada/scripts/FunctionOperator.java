package dev.jangada.scripts;

import dev.jangada.api.Broadcast;
import dev.jangada.api.Command;
import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.error.RequirementFailedException;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.common.CacheReport;
import dev.jangada.common.LineTimes;
import dev.jangada.pipe.CommandException;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.ForkServer;
import dev.jangada.pipe.RunningCommand;
import dev.jangada.planner.graph.AttemptReads;
import dev.jangada.planner.graph.UnitScope;
import dev.jangada.scripts.json.JsonStrings;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the records of a task through functions of a language package, which run in one child process. Owned by the
 * task's thread.
 *
 * <p>The output counts only if it ends with a frame that has the right number of records. A process that exits early or
 * loses buffered output therefore fails the attempt, whatever its exit code.
 */
final class FunctionOperator implements Operator<Utf8, Utf8> {
    private static final int MAX_BATCH_RECORDS = 1_000;
    private static final int MAX_BATCH_BYTES = 64 << 10;

    /** A record of this size may be a block of rows. Reading on could fail a limit on a row that it never needs. */
    private static final int MIN_BLOCK_BYTES = MAX_BATCH_RECORDS * Long.BYTES;

    /**
     * A process must read past the batches that precede an answer of the store. This bounds the memory that it needs
     * for them.
     */
    private static final int MAX_BATCHES_AHEAD = 4;

    private final Call call;
    private final boolean hasOffsets =
            CommandScope.current().inputs().stream().allMatch(CommandScope.Input::hasOffsets);
    private final ByteSink lengths = new ByteSink(64);
    private final ByteSink records = new ByteSink(64);
    private final ByteBuffer offsets = ByteBuffer.allocate(MAX_BATCH_RECORDS * Long.BYTES);

    @SuppressWarnings("NullAway.Init") // Set by open.
    private Collector<Utf8> out;

    private @Nullable RunningCommand running;
    private @Nullable Utf8 answer;
    private String header = "";
    private String file = "";
    private int batchesAhead;
    private long sent;
    private long received;
    private boolean hasEnded;
    private boolean isReusable;
    private boolean isShared;
    private Optional<ForkServer> server = Optional.empty();

    /**
     * What a process has to run.
     *
     * @param header the JSON of the first frame
     * @param sideInputs supplies the records of each side input
     * @param readsFiles whether the records come straight from files
     * @param store the job's store, if the functions use it
     * @param mayStop whether a limit follows. Each batch is then finished before the next is read, so that timing does
     *     not decide how much is read
     * @param runsEmpty whether a task without records starts a process if the first side input has none either
     */
    record Call(
            Command command,
            Supplier<String> header,
            List<Supplier<List<Utf8>>> sideInputs,
            boolean readsFiles,
            Optional<Broadcast<WriteOnceStore>> store,
            boolean mayStop,
            boolean runsEmpty) {}

    FunctionOperator(Call call) {
        this.call = call;
    }

    /** Runs the stop condition of a loop, which turns its side input into one boolean. */
    static boolean test(Call condition) throws InterruptedException {
        ConditionResult result = new ConditionResult();
        FunctionOperator operator = new FunctionOperator(condition);
        try {
            operator.open(result, result);
            operator.accept(Utf8.of(""));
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
        if (call.readsFiles() && out.context().hasLocation()) {
            if (!out.context().file().equals(file)) {
                sendBatch(process);
                file = out.context().file();
                Frames.write('F', process.input(), Utf8.of(file));
            }
            offsets.putLong(hasOffsets ? out.context().offset() : -1);
        }
        Frames.writeInt(record.length(), lengths);
        JsonStrings.append(record, records);
        if (lengths.length() == MAX_BATCH_RECORDS * Integer.BYTES
                || records.length() >= MAX_BATCH_BYTES
                || (call.mayStop() && record.length() >= MIN_BLOCK_BYTES)) {
            sendBatch(process);
        }
    }

    private RunningCommand start() {
        header = call.header().get();
        RunningCommand process = RunningCommand.connect(call.command(), header, new Frames(this::receive)::accept);
        running = process;
        Frames.write('H', process.input(), Utf8.of(header));
        call.sideInputs().forEach(side -> Frames.write('S', process.input(), Frames.list(side.get())));
        return process;
    }

    private void sendBatch(RunningCommand process) throws InterruptedException {
        int count = lengths.length() / Integer.BYTES;
        if (count == 0) {
            return;
        }
        Frames.write(
                'B',
                process.input(),
                Utf8.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(count).array()),
                JsonStrings.view(lengths),
                JsonStrings.view(records),
                Utf8.wrap(offsets.array(), 0, offsets.position()));
        sent += count;
        lengths.clear();
        records.clear();
        offsets.clear();
        if (call.store().isPresent() || call.mayStop()) {
            batchesAhead++;
            serveUntil(process, () -> batchesAhead < (call.mayStop() ? 1 : MAX_BATCHES_AHEAD));
        } else {
            process.sendIfFull();
        }
    }

    private void serveUntil(RunningCommand process, BooleanSupplier condition) throws InterruptedException {
        process.await(() -> answer != null || condition.getAsBoolean());
        while (answer != null) {
            Frames.write('R', process.input(), answer);
            answer = null;
            process.await(() -> answer != null || condition.getAsBoolean());
        }
    }

    private void receive(char letter, byte[] payload) {
        if (hasEnded) {
            throw violation("wrote output after its last frame");
        }
        switch (letter) {
            case 'B' -> received += Frames.forEach(payload, out::emit);
            case 'A' -> batchesAhead--;
            case 'Q' -> answer = ask(payload);
            case 'E' ->
                end(JsonValue.parse(new String(payload, StandardCharsets.UTF_8)).members());
            default -> throw violation("wrote a frame of an unknown kind");
        }
    }

    /** Reads the entry with a name, or creates it if a content follows the name. */
    private Utf8 ask(byte[] payload) {
        List<Utf8> words = new ArrayList<>();
        Frames.forEach(payload, words::add);
        WriteOnceStore store = call.store()
                .orElseThrow(() -> violation("used a store that its plan does not ask for"))
                .get();
        String name = words.get(0).toString();
        Optional<byte[]> entry = words.size() == 1
                ? store.read(name)
                : Optional.of(store.create(name, words.get(1).toByteArray()));
        return Frames.list(entry.map(Utf8::wrap).stream().toList());
    }

    private void end(Map<String, JsonValue> members) {
        PlanNode last = new PlanNode(0, members);
        Optional<String> error = last.find("error").map(JsonValue::text);
        if (error.isPresent() && last.flag("requirement")) {
            throw new RequirementFailedException(error.get());
        } else if (error.isPresent()) {
            CommandException failure = last.flag("permanent")
                    ? CommandException.permanent(error.get())
                    : CommandException.retryable(error.get());
            throw failure.on(last.find("record").map(JsonValue::text).orElse(""));
        } else if (!last.find("count").map(PlanNode::integer).equals(Optional.of(received))) {
            throw violation("wrote " + received + " records, which its last frame does not confirm");
        }
        last.find("counters")
                .map(JsonValue::members)
                .orElse(Map.of())
                .forEach((name, amount) -> out.context().count(name, PlanNode.integer(amount)));
        last.find("lines")
                .map(JsonValue::members)
                .orElse(Map.of())
                .forEach((line, millis) -> LineTimes.current().add(line, PlanNode.integer(millis)));
        addDependencies(last);
        isReusable = last.flag("reusable");
        isShared = last.flag("shared");
        server = last.flag("forked") ? Optional.of(new ForkFrames()) : Optional.empty();
        hasEnded = true;
    }

    private static void addDependencies(PlanNode last) {
        for (JsonValue each : last.find("reads").map(JsonValue::elements).orElse(List.of())) {
            List<String> words = each.elements().stream().map(JsonValue::text).toList();
            UnitScope.Kind kind = UnitScope.Kind.valueOf(words.get(0).toUpperCase(Locale.ROOT));
            UnitScope.Dependency dependency = new UnitScope.Dependency(kind, words.get(1), words.get(2));
            UnitScope.current().ifPresent(unit -> unit.add(dependency));
            AttemptReads.current().ifPresent(reads -> reads.add(dependency));
        }
        last.find("unobserved")
                .ifPresent(clause -> AttemptReads.current().ifPresent(reads -> reads.addDoubt(clause.text())));
        last.find("unstored")
                .map(reason -> CacheReport.Obstacle.valueOf(reason.text().toUpperCase(Locale.ROOT)))
                .ifPresent(reason -> UnitScope.current().ifPresent(unit -> unit.doNotStore(reason)));
    }

    private CommandException violation(String what) {
        return CommandException.retryable("the process `" + call.command() + "` " + what);
    }

    @Override
    public void finish() throws InterruptedException {
        boolean startsNow = running == null
                && call.runsEmpty()
                && call.sideInputs().getFirst().get().isEmpty();
        RunningCommand process = startsNow ? start() : running;
        if (process == null) {
            return;
        }
        sendBatch(process);
        Frames.write('E', process.input(), Utf8.of(Long.toString(sent)));
        serveUntil(process, () -> hasEnded);
        if (!hasEnded) {
            throw violation("exited before it had sent all of its results: do not end the process in a function");
        } else if (!isReusable) {
            process.finish(out.context());
        } else if (process.release(header, isShared, server, out.context())) {
            running = null;
        }
    }

    @Override
    public void close() {
        if (running != null) {
            running.close();
        }
    }
}
