package dev.jangada.cli;

import dev.jangada.cli.job.StreamCommand;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.InterruptedCallException;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobCancelledException;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.WaitTimedOutException;
import dev.jangada.storage.StorageException;
import java.nio.file.InvalidPathException;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Converts an exception to a message and an exit code. Stack traces are printed only with {@code --verbose}. */
final class ErrorHandler implements IExecutionExceptionHandler, IParameterExceptionHandler {
    private final Terminal terminal;

    ErrorHandler(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int handleParseException(ParameterException e, String[] args) {
        CommandLine command = e.getCommandLine();
        terminal.printMessage(message(e));
        CommandSpec stream = new StreamCommand(terminal).commandLine().getCommandSpec();
        Optional<String> advice = command.getUnmatchedArguments().stream()
                .flatMap(argument -> Suggestions.of(argument, command.getCommandSpec(), stream).stream())
                .findFirst();
        if (advice.isPresent()) {
            terminal.printMessage(advice.get());
        } else if (e instanceof UnmatchedArgumentException unmatched) {
            UnmatchedArgumentException.printSuggestions(unmatched, Terminal.writer(terminal.err()));
        }
        terminal.err().println("See: " + command.getCommandSpec().qualifiedName() + " --help");
        return ExitCode.USAGE;
    }

    private static String message(ParameterException e) {
        String message = e.getMessage() == null ? e.toString() : e.getMessage();
        return message.isEmpty() ? message : Character.toLowerCase(message.charAt(0)) + message.substring(1);
    }

    @Override
    public int handleExecutionException(Exception e, CommandLine command, ParseResult result) {
        boolean verbose = isVerbose(result);
        if (InterruptHook.isEnding()) {
            return ExitCode.INTERRUPTED;
        }
        if (e instanceof InvalidPathException invalid) {
            terminal.printMessage("cannot use " + invalid.getInput() + ": " + invalid.getReason());
        } else if (hasUserMessage(e)) {
            terminal.printMessage(String.valueOf(e.getMessage()));
        } else {
            terminal.printMessage("internal error: " + e + (verbose ? "" : " (--verbose prints the stack trace)"));
        }
        if (verbose) {
            e.printStackTrace(terminal.err());
        }
        return exitCode(e);
    }

    /** Returns the message for an error that the process cannot recover from. */
    static String describe(Error e) {
        if (e instanceof OutOfMemoryError && String.valueOf(e.getMessage()).contains("native thread")) {
            return "cannot create more threads: raise the limit for the user (ulimit -u) or the"
                    + " container (--pids-limit) to at least 500";
        }
        if (e instanceof OutOfMemoryError) {
            return "this process ran out of memory (" + e.getMessage()
                    + "): increase the heap, for example with JANGADA_JAVA_OPTS=-Xmx2g";
        }
        return "internal error: " + e;
    }

    private static boolean hasUserMessage(Exception e) {
        return e instanceof CommandException || e instanceof JangadaException || e instanceof StorageException;
    }

    static int exitCode(Exception e) {
        if (e instanceof CommandException known) {
            return known.exitCode();
        } else if (e instanceof NoLeaderException lost) {
            return lost.isOutcomeUnknown() ? ExitCode.OUTCOME_UNKNOWN : ExitCode.NO_LEADER;
        } else if (e instanceof JobCancelledException) {
            return ExitCode.CANCELLED;
        } else if (e instanceof WaitTimedOutException) {
            return ExitCode.TIMED_OUT;
        } else if (e instanceof InterruptedCallException) {
            return ExitCode.INTERRUPTED;
        } else if (e instanceof InvalidJobException invalid && invalid.fault() == InvalidJobException.Fault.REQUEST) {
            return ExitCode.USAGE;
        } else if (e instanceof InvalidPathException) {
            return ExitCode.USAGE;
        }
        return ExitCode.FAILED;
    }

    private static boolean isVerbose(ParseResult result) {
        for (ParseResult level = result; ; level = level.subcommand()) {
            if (level.hasMatchedOption("--verbose")) {
                return true;
            }
            if (!level.hasSubcommand()) {
                return false;
            }
        }
    }
}
