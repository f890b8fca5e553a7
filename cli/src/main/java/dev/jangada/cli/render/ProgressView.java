package dev.jangada.cli.render;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobListener;

/** Shows the progress of a job on stderr while a command waits for it. Not thread-safe. */
public interface ProgressView extends JobListener {

    /** Removes any temporary progress output from the screen. */
    void finish();

    /** Returns a progress bar for an interactive terminal, and plain lines otherwise. */
    static ProgressView of(Terminal terminal) {
        return terminal.interactive() ? new ProgressBar(terminal) : new ProgressLines(terminal, System::nanoTime);
    }
}
