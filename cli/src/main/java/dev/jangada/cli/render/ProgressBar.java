package dev.jangada.cli.render;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobStatus;
import java.time.Duration;

/** Shows progress on a terminal as a single line that is redrawn on every change. */
final class ProgressBar implements ProgressView {
    private static final String CLEAR_LINE = "\r\u001b[K";

    private final Terminal terminal;
    private final long startNanos = System.nanoTime();
    private String shown = "";

    ProgressBar(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void onStatus(JobStatus job) {
        long now = System.nanoTime();
        String line = ProgressText.bar(job, Duration.ofNanos(now - startNanos), terminal.width());
        if (!line.equals(shown)) {
            terminal.err().print(CLEAR_LINE + line);
            terminal.err().flush();
            shown = line;
        }
    }

    @Override
    public void onNotice(String message) {
        finish();
        terminal.printMessage(message);
    }

    @Override
    public void finish() {
        if (!shown.isEmpty()) {
            terminal.err().print(CLEAR_LINE);
            terminal.err().flush();
            shown = "";
        }
    }
}
