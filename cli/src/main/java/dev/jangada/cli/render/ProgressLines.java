package dev.jangada.cli.render;

import dev.jangada.cli.terminal.SessionRequest;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Shows progress as lines, or as replies of a session: one per state change, and otherwise one per interval. */
final class ProgressLines implements ProgressView {
    private static final long INTERVAL_NANOS = 5_000_000_000L;
    private static final long REPLY_INTERVAL_NANOS = 150_000_000L;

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
        SessionRequest request = terminal.request();
        String line = ProgressText.line(job);
        boolean due = job.state() != lastState
                || now - lastNanos >= (request == null ? INTERVAL_NANOS : REPLY_INTERVAL_NANOS);
        if (job.isTerminal() || !due || line.equals(lastLine)) {
            return;
        }
        lastState = job.state();
        lastNanos = now;
        lastLine = line;
        if (request == null) {
            terminal.printMessage(line);
        } else if (job.state() == JobState.RUNNING) {
            request.reply(Map.of("progress", ProgressText.members(job)));
        }
    }

    @Override
    public void onNotice(String message) {
        terminal.printMessage(message);
    }

    @Override
    public void finish() {}
}
