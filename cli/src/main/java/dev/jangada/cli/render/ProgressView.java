package dev.jangada.cli.render;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobListener;

/** Shows on standard error how a job goes, while somebody waits for it. Used by one thread. */
public interface ProgressView extends JobListener {

    /** Clears what is on the screen for the moment only. */
    void finish();

    /** The view that suits the console. */
    static ProgressView of(Terminal terminal) {
        return terminal.interactive() ? new ProgressBar(terminal) : new ProgressLines(terminal, System::nanoTime);
    }
}
