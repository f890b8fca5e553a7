package dev.jangada.master.ratis;

import dev.jangada.master.replication.FatalErrorHandler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Records fatal errors instead of ending the process. */
public final class FatalRecorder implements FatalErrorHandler {
    private final List<String> ends = new CopyOnWriteArrayList<>();

    @Override
    public void end(int exitCode, String message, @Nullable Throwable cause) {
        ends.add(exitCode + " " + message);
    }

    public List<String> ends() {
        return ends;
    }
}
