package dev.jangada.cli.config;

import java.util.Locale;

/**
 * One setting of a server. For example, the key {@code http-address} can be given as the flag {@code --http-address},
 * as the variable {@code JANGADA_HTTP_ADDRESS}, or as a key in a properties file.
 *
 * @param key lowercase words joined by hyphens
 * @param label the placeholder for the value in help text; empty for a boolean switch
 * @param defaultValue the default, or empty if there is none
 * @param description the help text
 */
public record Setting(String key, String label, String defaultValue, String description) {

    /** Returns a setting that takes a value and has no default. */
    public static Setting of(String key, String label, String description) {
        return of(key, label, "", description);
    }

    /** Returns a setting that takes a value. */
    public static Setting of(String key, String label, String defaultValue, String description) {
        return new Setting(key, label, defaultValue, description);
    }

    /** Returns a boolean setting that is off by default. */
    public static Setting flag(String key, String description) {
        return new Setting(key, "", "false", description);
    }

    /** Returns whether this is a boolean setting. */
    public boolean isSwitch() {
        return label.isEmpty();
    }

    /** Returns the name of the command-line option. */
    public String option() {
        return "--" + key;
    }

    /** Returns the name of the environment variable. */
    public String variable() {
        return "JANGADA_" + key.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
