package dev.jangada.cli.config;

import java.util.List;

/** Reports invalid settings. The message has one line per problem. */
public final class SettingsException extends RuntimeException {

    /** Creates an exception from a non-empty list of problems. */
    public SettingsException(List<String> problems) {
        super(
                problems.size() == 1
                        ? problems.get(0)
                        : problems.size() + " settings are wrong:\n  " + String.join("\n  ", problems));
    }
}
