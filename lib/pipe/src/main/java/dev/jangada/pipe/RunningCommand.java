package dev.jangada.pipe;

import dev.jangada.api.Command;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.DaemonThreads;
import dev.jangada.common.Platform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of an external command. Owned by the task's thread, which also receives the output.
 *
 * <p>Append whole lines to {@link #input}, and call {@link #sendIfFull} after each. Then call {@link #finish}, and in
 * every case {@link #close}. A command that is closed without being finished is killed before its input ends, so it
 * cannot mistake a failed attempt for a complete one.
 *
 * <p>A command that was {@linkplain #connect connected} has a protocol of its own, and can serve several tasks in turn.
 */
public final class RunningCommand implements AutoCloseable {
    private static final long POLL_MILLIS = 200;

    /** How long the output may stay open and silent after the command has exited. */
    private static final long MAX_LINGER_MILLIS = 5_000;

    private static final long THREAD_TIMEOUT_MILLIS = 1_000;

    /** If the messages of a command do not end this soon after its process group, another process holds them open. */
    private static final long GROUP_TIMEOUT_MILLIS = 50;

    private final Command command;

    /** How messages refer to the command. */
    private final String subject;

    private WorkingDirectory directory;
    private final ProcessTree processes;
    private final BlockExchange blocks = new BlockExchange();
    private final ByteSink input = new ByteSink(BlockExchange.BLOCK_BYTES);
    private final List<Thread> threads = new ArrayList<>();
    private boolean hasUnsentInput;
    private boolean isFinished;
    private boolean isClosed;

    /** Whether the guard belongs to a {@link CommandSeries}. */
    private boolean sharesGuard;

    /** Set while the command can serve another job. */
    private @Nullable Spare spare;

    /** How a command serves another job, and the key under which it waits for one. */
    private record Spare(ForkServer server, Object key) {}

    /** The next five fields belong to the task that uses the command. */
    private CommandScope scope;

    private String inputName;
    private Consumer<byte[]> output;
    private Runnable endOfOutput;
    private ErrorStream errors;

    @SuppressWarnings("NullAway.Init") // The factory methods call attach.
    private RunningCommand(Command command, String subject, WorkingDirectory directory, ProcessTree processes) {
        this.command = command;
        this.subject = subject;
        this.directory = directory;
        this.processes = processes;
    }

    /**
     * Starts a command in the {@linkplain CommandScope#current scope of the calling thread}.
     *
     * @param inputs the file ranges that the input comes from, for messages
     * @param out receives each line of output, without its line feed, during the calls of this object
     * @throws CommandException if the program does not exist
     * @throws CommandSetupException if the machine has failed
     */
    public static RunningCommand start(Command command, List<CommandScope.Input> inputs, Consumer<Utf8> out) {
        return start(command, subjectOf(command), inputs, out);
    }

    /**
     * Like {@link #start(Command, List, Consumer)}, for a command that the user has not written.
     *
     * @param subject how messages refer to the command, in place of its text
     */
    public static RunningCommand start(
            Command command, String subject, List<CommandScope.Input> inputs, Consumer<Utf8> out) {
        return launch(command, subject, DataChannels.STANDARD, null).attachLines(inputs, out);
    }

    static RunningCommand start(
            Command command, CommandSeries series, List<CommandScope.Input> inputs, Consumer<Utf8> out) {
        RunningCommand running = launch(command, subjectOf(command), DataChannels.STANDARD, series);
        running.sharesGuard = true;
        return running.attachLines(inputs, out);
    }

    private RunningCommand attachLines(List<CommandScope.Input> inputs, Consumer<Utf8> out) {
        LineSplitter lines = new LineSplitter(subject, out);
        attach(inputs, lines::accept, false);
        endOfOutput = lines::finish;
        return this;
    }

    /**
     * Like {@link #start}, for a command that uses {@link DataChannels#SEPARATE}. It takes over a command that an
     * earlier task has {@linkplain #release released} under an equal key, or else one that accepts any key, or else
     * a spare.
     *
     * @param out receives the output in blocks of any size
     */
    public static RunningCommand connect(Command command, Object key, Consumer<byte[]> out) {
        CommandScope scope = CommandScope.current();
        Optional<IdleCommands> idle = scope.idleCommands();
        RunningCommand running = idle.flatMap(all -> all.take(keys(command, key, true)))
                .filter(RunningCommand::closeUnlessQuiet)
                .or(() -> idle.flatMap(all -> all.takeForkServer(spareKey(command)))
                        .map(found -> found.startChild(command)))
                .orElseGet(() -> launch(command, subjectOf(command), DataChannels.SEPARATE, null));
        running.attach(scope.inputs(), out, true);
        return running;
    }

    private static List<Object> keys(Command command, Object key, boolean isShared) {
        List<Object> any = List.of(command.toString(), CommandScope.current().variables());
        return isShared ? List.of(List.of(any, key), any) : List.of(List.of(any, key));
    }

    /** A process reads some variables only at its start. No spare has secrets. */
    private static Object spareKey(Command command) {
        return List.of(
                command.toString(),
                command.variables(),
                command.secrets().isEmpty(),
                CommandScope.current().variables());
    }

    private RunningCommand startChild(Command of) {
        CommandScope taker = CommandScope.current();
        try {
            directory = WorkingDirectory.create(taker, taker.stepDirectory());
            Objects.requireNonNull(spare)
                    .server()
                    .startChild(directory.path(), processes.marked(directory.environment(of, taker.host())), input);
            return this;
        } catch (IOException e) {
            close();
            throw new CommandSetupException(e);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Gives an idle command to the spares if it is a fork server, and otherwise closes it. */
    void becomeSpare(IdleCommands spares) {
        if (endChildOrClose()
                && !spares.keep(List.of(Objects.requireNonNull(spare).key()), this)) {
            close();
        }
    }

    /** Ends the child of an idle fork server, and returns whether it has done so. */
    boolean endChildOrClose() {
        try {
            if (spare != null) {
                attach(List.of(), block -> {}, true);
                spare.server().endChild(input);
                long start = System.nanoTime();
                await(() -> errors.isIdle() || System.nanoTime() - start > MAX_LINGER_MILLIS * 1_000_000);
                if (errors.isIdle()) {
                    WorkingDirectory.delete(directory.path());
                    return true;
                }
            }
        } catch (CommandException e) {
            // The command is replaced.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
        return false;
    }

    /** The supervisor reports the exit of a command on the standard error, so a quiet command is still alive. */
    boolean closeUnlessQuiet() {
        try {
            if (!hasExited() && processes.supervisor().getErrorStream().available() == 0) {
                return true;
            }
        } catch (IOException e) {
            // The command is replaced.
        }
        close();
        return false;
    }

    private static RunningCommand launch(
            Command command, String subject, DataChannels channels, @Nullable CommandSeries series) {
        if (Platform.isWindows()) {
            throw CommandException.permanent(Platform.refusal("a task that runs a command, Python or Node"));
        }
        CommandScope scope = CommandScope.current();
        try {
            Path parent = channels == DataChannels.SEPARATE ? scope.stepDirectory() : scope.scratchDirectory();
            WorkingDirectory directory =
                    series == null ? WorkingDirectory.create(scope, parent) : series.newDirectory(scope);
            ProcessTree processes;
            try {
                Guard guard = series == null ? Guard.start(directory.path()) : series.nextGuard(scope);
                processes = ProcessTree.start(command, channels, directory, guard, scope.host());
            } catch (IOException | RuntimeException e) {
                WorkingDirectory.delete(directory.path());
                throw e;
            }
            RunningCommand running = new RunningCommand(command, subject, directory, processes);
            Process supervisor = processes.supervisor();
            running.startThread("command-input", () -> running.blocks.writeTo(supervisor.getOutputStream()));
            running.startThread("command-output", () -> running.blocks.readFrom(supervisor.getInputStream()));
            return running;
        } catch (IOException e) {
            throw new CommandSetupException(e);
        }
    }

    /**
     * Gives the command to the calling task. The thread for the messages is new, because it inherits the task's log.
     */
    private void attach(List<CommandScope.Input> inputs, Consumer<byte[]> out, boolean mayBecomeIdle) {
        scope = CommandScope.current();
        inputName = inputs.isEmpty()
                ? ""
                : " on " + inputs.get(0) + (inputs.size() == 1 ? "" : ", and " + (inputs.size() - 1) + " more");
        output = out;
        endOfOutput = () -> {};
        ErrorStream own = new ErrorStream(processes.mark(), scope, mayBecomeIdle, blocks::changed);
        errors = own;
        threads.removeIf(thread -> !thread.isAlive());
        startThread("command-errors", () -> own.readFrom(processes.supervisor().getErrorStream()));
    }

    private void startThread(String name, Runnable body) {
        threads.add(DaemonThreads.start(name, body));
    }

    /** Returns the buffer for the command's input. */
    public ByteSink input() {
        return input;
    }

    /**
     * Sends the buffered lines if they fill a block, and passes on the output that has arrived.
     *
     * @throws CommandException if the command has failed
     */
    public void sendIfFull() throws InterruptedException {
        if (input.length() >= BlockExchange.BLOCK_BYTES) {
            send();
        }
    }

    private void send() throws InterruptedException {
        receiveUntil(() -> blocks.hasRoom() || hasExited());
        if (!hasExited()) {
            blocks.send(Arrays.copyOf(input.bytes(), input.length()));
            scope.progressed();
        } else if (!hasUnsentInput) {
            hasUnsentInput = true;
            awaitSuccess();
        }
        input.clear();
    }

    /**
     * Ends the input, passes on the remaining output, and adds the counters that the command has reported.
     *
     * @throws CommandException if the command has failed
     */
    public void finish(TaskContext context) throws InterruptedException {
        if (input.length() > 0) {
            send();
        }
        awaitSuccess();
        endOfOutput.run();
        isFinished = true;
        errors.addCountersTo(context);
    }

    /**
     * Sends the buffered input, and passes on output until a condition holds. The condition is still false afterwards
     * if the command has exited with success.
     *
     * @throws CommandException if the command has failed
     */
    public void await(BooleanSupplier condition) throws InterruptedException {
        if (input.length() > 0) {
            send();
        }
        receiveUntil(() -> condition.getAsBoolean() || hasExited());
        if (!condition.getAsBoolean()) {
            awaitSuccess();
        }
    }

    /**
     * Offers a {@linkplain #connect connected} command that has completed its work to a later task. The command must
     * write the line {@code reporter:idle} to its standard error.
     *
     * @param isShared whether a task with another key may take the command
     * @param server the protocol of the command, if it can serve another job after this step
     * @return true if the command was kept, in which case the caller must not use or close it
     */
    public boolean release(Object key, boolean isShared, Optional<ForkServer> server, TaskContext context)
            throws InterruptedException {
        await(errors::isIdle);
        spare = server.filter(any -> command.secrets().isEmpty())
                .map(protocol -> new Spare(protocol, spareKey(command)))
                .orElse(null);
        List<Object> keys = new ArrayList<>(keys(command, key, isShared));
        if (spare != null) {
            processes.outliveJob();
            if (isShared) { // Its child holds nothing that is costly to load again.
                keys.add(spare.key());
            }
        }
        errors.addCountersTo(context);
        return !hasExited()
                && scope.idleCommands().map(idle -> idle.keep(keys, this)).orElse(false);
    }

    private boolean hasExited() {
        return errors.exitCode().isPresent() || !processes.supervisor().isAlive();
    }

    private void receiveUntil(BooleanSupplier condition) throws InterruptedException {
        long lingeredMillis = 0; // Counted in polls, so that a pause of this process does not count.
        while (true) {
            if (scope.isStopped() || Thread.interrupted()) {
                throw new InterruptedException("the attempt was stopped");
            }
            long version = blocks.version();
            byte[] block = blocks.receive();
            if (block != null) {
                scope.progressed();
                output.accept(block);
                lingeredMillis = 0;
            } else if (condition.getAsBoolean()) {
                return;
            } else if (!blocks.awaitChange(version, POLL_MILLIS) && hasExited()) {
                lingeredMillis += POLL_MILLIS;
            }
            if (lingeredMillis >= MAX_LINGER_MILLIS) {
                checkExitCode();
                throw CommandException.retryable(subject + " has exited, but a process that it started in the"
                        + " background still holds its output open: wait for that process, or redirect its output");
            }
        }
    }

    private void awaitSuccess() throws InterruptedException {
        blocks.endInput();
        receiveUntil(() -> blocks.isDone() && errors.isComplete());
        checkExitCode();
        if (processes.supervisor().waitFor() != 0 || blocks.isOutputBroken()) {
            throw CommandException.retryable(subject + " lost output, because the process that relays it was killed");
        }
        boolean isPartial = hasUnsentInput || errors.hasUnreadInput() || blocks.isInputBroken();
        if (isPartial && !command.allowsPartialInput()) {
            throw CommandException.retryable(subject + " exited before it had read all of its input" + inputName
                    + ": make it read to the end or, if that is intended, use --partial-input (Command.partialInput)"
                    + exitReason());
        }
    }

    private void checkExitCode() {
        processes.memory().check(subject, errors.exitCode().orElse(ExitCodes.SIGKILL));
        int code = errors.exitCode()
                .orElseThrow(() -> CommandException.retryable(
                        subject + " was killed together with the shell that supervises it" + exitReason()));
        if (ExitCodes.isSuccess(command, code, errors.lastLine())) {
            return;
        }
        String explanation = command.okExitCodes().contains(code)
                ? " (which is accepted only from a command that writes nothing to standard error)"
                : ExitCodes.explain(code, errors.lastLine(), scope.host());
        String message = subject + " exited with code " + code + explanation
                + (ExitCodes.isMissingProgram(code) ? "" : inputName) + exitReason();
        throw ExitCodes.isMissingProgram(code)
                ? CommandException.permanent(message)
                : CommandException.retryable(message);
    }

    private static String subjectOf(Command command) {
        return "the command `" + command + "`";
    }

    private String exitReason() {
        return errors.lastLine().isEmpty() ? "" : "; its last message was: " + errors.lastLine();
    }

    /** Kills the processes that remain, completes the log, and deletes the working directory. */
    @Override
    public void close() {
        if (isClosed) {
            return; // The guard may now watch another command.
        }
        isClosed = true;
        try {
            if (!endsWithItsGroup()) {
                processes.kill();
                blocks.abandon();
                joinThreads(THREAD_TIMEOUT_MILLIS);
            }
        } catch (InterruptedException e) {
            blocks.abandon();
            Thread.currentThread().interrupt();
        } finally {
            WorkingDirectory.delete(directory.path());
        }
    }

    /** Ends a successful command of a series without a search of all processes. Returns whether that has sufficed. */
    private boolean endsWithItsGroup() throws InterruptedException {
        return sharesGuard && isFinished && processes.killGroup() && joinThreads(GROUP_TIMEOUT_MILLIS);
    }

    private boolean joinThreads(long millis) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join(millis);
        }
        return threads.stream().noneMatch(Thread::isAlive);
    }
}
