package dev.jangada.cli;

import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code jangada completion}. */
@Command(
        name = "completion",
        description = "Print a script that completes commands and options: source <(jangada completion bash).")
final class CompletionCommand implements Callable<Integer> {
    enum Shell {
        BASH,
        ZSH
    }

    @SuppressWarnings("UnusedVariable") // one script serves both; the name is checked
    @Parameters(paramLabel = "bash|zsh")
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
