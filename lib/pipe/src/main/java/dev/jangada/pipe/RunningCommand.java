package dev.jangada.pipe;

import dev.jangada.api.Command;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.DaemonThreads;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One run of an external command. Owned by the task's thread, which also receives the output.
 *
 * <p>Append whole lines to {@link #input}, and call {@link #sendIfFull} after each. Then call {@link #finish}, and in
 * every case {@link #close}. A command that is closed without being finished is killed before its input ends, so it
 * cannot mistake a failed attempt for a complete one.
 */
public final class RunningCommand implements AutoCloseable {
    private static final long POLL_MILLIS = 200;

    /** How long the output may stay open and silent after the command has exited. */
    private static final long MAX_LINGER_MILLIS = 5_000;

    private static final long THREAD_TIMEOUT_MILLIS = 1_000;

    private final Command command;
    private final String inputName;
    private final CommandScope scope;
    private final WorkingDirectory directory;
    private final ProcessTree processes;
    private final LineSplitter lines;
    private final BlockExchange blocks = new BlockExchange();
    private final ErrorStream errors;
    private final ByteSink input = new ByteSink(BlockExchange.BLOCK_BYTES);
    private final List<Thread> threads = new ArrayList<>();
    private boolean hasUnsentInput;

    private RunningCommand(
            Command command, String inputName, WorkingDirectory directory, ProcessTree processes, Consumer<Utf8> out) {
        this.command = command;
        this.inputName = inputName;
        this.scope = CommandScope.current();
        this.directory = directory;
        this.processes = processes;
        this.lines = new LineSplitter(command, out);
        this.errors = new ErrorStream(processes.mark(), scope, blocks::changed);
    }

    /**
     * Starts a command in the {@linkplain CommandScope#current scope of the calling thread}.
     *
     * @param inputs the file ranges that the input comes from, for messages
     * @param out receives each line of output, without its line feed, during the calls of this object
     * @throws CommandException if the program does not exist
     * @throws CommandSetupException if the machine has failed
     */
    public static RunningCommand start(
            Command command, DataChannels channels, List<CommandScope.Input> inputs, Consumer<Utf8> out) {
        try {
            return launch(command, channels, inputs, out);
        } catch (IOException e) {
            throw new CommandSetupException(e);
        }
    }

    private static RunningCommand launch(
            Command command, DataChannels channels, List<CommandScope.Input> inputs, Consumer<Utf8> out)
            throws IOException {
        CommandScope scope = CommandScope.current();
        WorkingDirectory directory = WorkingDirectory.create(scope);
        ProcessTree processes;
        try {
            processes = ProcessTree.start(command, channels, directory, scope.host());
        } catch (IOException | RuntimeException e) {
            WorkingDirectory.delete(directory.path());
            throw e;
        }
        String inputName = inputs.isEmpty()
                ? ""
                : " on " + inputs.get(0) + (inputs.size() == 1 ? "" : ", and " + (inputs.size() - 1) + " more");
        RunningCommand running = new RunningCommand(command, inputName, directory, processes, out);
        Process supervisor = processes.supervisor();
        running.startThread("command-input", () -> running.blocks.writeTo(supervisor.getOutputStream()));
        running.startThread("command-output", () -> running.blocks.readFrom(supervisor.getInputStream()));
        running.startThread("command-errors", () -> running.errors.readFrom(supervisor.getErrorStream()));
        return running;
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
        lines.finish();
        errors.addCountersTo(context);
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
                lines.accept(block);
                lingeredMillis = 0;
            } else if (condition.getAsBoolean()) {
                return;
            } else if (!blocks.awaitChange(version, POLL_MILLIS) && hasExited()) {
                lingeredMillis += POLL_MILLIS;
            }
            if (lingeredMillis >= MAX_LINGER_MILLIS) {
                checkExitCode();
                throw CommandException.retryable(subject() + " has exited, but a process that it started in the"
                        + " background still holds its output open: wait for that process, or redirect its output");
            }
        }
    }

    private void awaitSuccess() throws InterruptedException {
        blocks.endInput();
        receiveUntil(() -> blocks.isDone() && errors.isComplete());
        checkExitCode();
        if (processes.supervisor().waitFor() != 0 || blocks.isOutputBroken()) {
            throw CommandException.retryable(subject() + " lost output, because the process that relays it was killed");
        }
        boolean isPartial = hasUnsentInput || errors.hasUnreadInput() || blocks.isInputBroken();
        if (isPartial && !command.allowsPartialInput()) {
            throw CommandException.retryable(subject() + " exited before it had read all of its input" + inputName
                    + ": make it read to the end or, if that is intended, use --partial-input (Command.partialInput)"
                    + exitReason());
        }
    }

    private void checkExitCode() {
        processes.memory().check(subject(), errors.exitCode().orElse(ExitCodes.SIGKILL));
        int code = errors.exitCode()
                .orElseThrow(() -> CommandException.retryable(
                        subject() + " was killed together with the shell that supervises it" + exitReason()));
        if (ExitCodes.isSuccess(command, code, errors.lastLine())) {
            return;
        }
        String explanation = command.okExitCodes().contains(code)
                ? " (which is accepted only from a command that writes nothing to standard error)"
                : ExitCodes.explain(code, errors.lastLine(), scope.host());
        String message = subject() + " exited with code " + code + explanation
                + (ExitCodes.isMissingProgram(code) ? "" : inputName) + exitReason();
        throw ExitCodes.isMissingProgram(code)
                ? CommandException.permanent(message)
                : CommandException.retryable(message);
    }

    private String subject() {
        return "the command `" + command + "`";
    }

    private String exitReason() {
        return errors.lastLine().isEmpty() ? "" : "; its last message was: " + errors.lastLine();
    }

    /** Kills the processes that remain, completes the log, and deletes the working directory. */
    @Override
    public void close() {
        try {
            processes.kill();
            blocks.abandon();
            for (Thread thread : threads) {
                thread.join(THREAD_TIMEOUT_MILLIS);
            }
        } catch (InterruptedException e) {
            blocks.abandon();
            Thread.currentThread().interrupt();
        } finally {
            WorkingDirectory.delete(directory.path());
        }
    }
}
