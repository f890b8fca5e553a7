package dev.jangada.cli;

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

    private final Console console;

    CompletionCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws Exception {
        console.out().print(AutoComplete.bash("jangada", JangadaCommand.root(console, "", "")));
        console.out().flush();
        return ExitCode.SUCCEEDED;
    }
}
