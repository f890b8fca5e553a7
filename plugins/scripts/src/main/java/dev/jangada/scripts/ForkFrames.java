package dev.jangada.scripts;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.pipe.ForkServer;
import java.nio.file.Path;
import java.util.Map;

/** The frames that end and start the child of a language package's fork server. */
final class ForkFrames implements ForkServer {
    @Override
    public void endChild(ByteSink input) {
        Frames.write('X', input);
    }

    @Override
    public void startChild(Path directory, Map<String, String> environment, ByteSink input) {
        StringBuilder words = new StringBuilder(directory.toString());
        environment.forEach(
                (name, value) -> words.append('\0').append(name).append('=').append(value));
        Frames.write('J', input, Utf8.of(words.toString()));
    }
}
