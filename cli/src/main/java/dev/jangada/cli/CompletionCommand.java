package dev.jangada.cli;

import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada completion}, which prints a shell completion script. */
@Command(
        name = "completion",
        description = "Print a shell completion script. To enable it, run: source <(jangada completion bash)")
final class CompletionCommand implements Callable<Integer> {
    enum Shell {
        BASH,
        ZSH
    }

    @SuppressWarnings("UnusedVariable") // both shells use the same script; picocli only validates the name
    @Parameters(paramLabel = "bash|zsh", description = "the shell")
    private Shell shell = Shell.BASH;

    private final Terminal terminal;

    CompletionCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        terminal.out().print(AutoComplete.bash("jangada", JangadaCommand.root(terminal, "", "")));
        terminal.out().flush();
        return ExitCode.SUCCEEDED;
    }
}
