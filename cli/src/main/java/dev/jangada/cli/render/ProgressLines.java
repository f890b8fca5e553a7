package dev.jangada.cli.render;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Shows progress as plain lines: one per state change, and otherwise at most one every five seconds. */
final class ProgressLines implements ProgressView {
    private static final long INTERVAL_NANOS = 5_000_000_000L;

    private final Terminal terminal;
    private final LongSupplier nanoTime;
    private @Nullable JobState lastState;
    private String lastLine = "";
    private long lastNanos;

    ProgressLines(Terminal terminal, LongSupplier nanoTime) {
        this.terminal = terminal;
        this.nanoTime = nanoTime;
    }

    @Override
    public void onStatus(JobStatus job) {
        long now = nanoTime.getAsLong();
        String line = ProgressText.line(job);
        boolean due = job.state() != lastState || now - lastNanos >= INTERVAL_NANOS;
        if (job.isTerminal() || !due || line.equals(lastLine)) {
            return;
        }
        lastState = job.state();
        lastNanos = now;
        lastLine = line;
        terminal.printMessage(line);
    }

    @Override
    public void onNotice(String message) {
        terminal.printMessage(message);
    }

    @Override
    public void finish() {}
}
