package dev.jangada.pipe;

import dev.jangada.api.text.ByteSink;
import java.nio.file.Path;
import java.util.Map;

/**
 * The protocol of a command that runs the code of each step in a child of its own. The command itself keeps only its
 * libraries, so it can serve another job.
 */
public interface ForkServer {
    /** Appends the input that ends the child. The command then writes {@code reporter:idle} to its standard error. */
    void endChild(ByteSink input);

    /** Appends the input that starts a child. */
    void startChild(Path directory, Map<String, String> environment, ByteSink input);
}
