package dev.jangada.pipe;

import dev.jangada.api.Command;
import dev.jangada.api.text.Utf8;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of a task one after another. They share their {@link Guard} and the files that interpreters
 * preload, which cost more than a command on a small file. Each has its own processes and its own working directory.
 * Owned by the task's thread.
 *
 * <p>The process group of a command is killed when the command is closed. A process that has left that group may live
 * until the series is closed.
 */
public final class CommandSeries implements AutoCloseable {
    /** A guard is replaced after this many commands, which bounds the processes that have left their groups. */
    static final int COMMANDS_PER_GUARD = 100;

    private @Nullable Path preloads;
    private @Nullable Guard guard;
    private int guarded;

    /** Like {@link RunningCommand#start(Command, List, Consumer)}. The previous command must have been closed. */
    public RunningCommand start(Command command, List<CommandScope.Input> inputs, Consumer<Utf8> out) {
        return RunningCommand.start(command, this, inputs, out);
    }

    /** Creates the working directory of the next command. */
    WorkingDirectory newDirectory(CommandScope scope) throws IOException {
        return WorkingDirectory.create(scope, scope.scratchDirectory(), preloads(scope));
    }

    private Path preloads(CommandScope scope) throws IOException {
        if (preloads == null) {
            preloads = WorkingDirectory.createPreloads(scope.scratchDirectory());
        }
        return preloads;
    }

    /** Returns the guard of the next command. */
    Guard nextGuard(CommandScope scope) throws IOException {
        if (guard == null || !guard.isAvailable() || guarded == COMMANDS_PER_GUARD) {
            endGuard();
            guard = Guard.start(preloads(scope));
            guarded = 0;
        }
        guarded++;
        return guard;
    }

    private void endGuard() {
        if (guard != null) {
            guard.end(List.of());
        }
    }

    /** Kills the processes that remain. The last command must have been closed. */
    @Override
    public void close() {
        endGuard();
        if (preloads != null) {
            WorkingDirectory.delete(preloads);
        }
    }
}
