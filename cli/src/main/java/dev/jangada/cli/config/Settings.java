package dev.jangada.cli.config;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.common.ByteSizes;
import dev.jangada.security.FileErrors;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The effective settings of a server and the origin of each value. Not thread-safe.
 *
 * <p>Getters record an invalid value instead of throwing, so that {@link #check} can report all problems at once.
 */
public final class Settings {
    private final Map<String, Value> values = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    private Settings() {}

    /**
     * A value and its origin.
     *
     * @param text the value
     * @param origin such as {@code --id}, {@code JANGADA_ID}, {@code master.properties} or {@code default}
     */
    private record Value(String text, String origin) {}

    /**
     * Resolves each setting from the flags, the environment, the file and its default, in that order of precedence.
     *
     * @param flags the values from the command line, by key
     * @param file a properties file, if any; unknown keys in it are recorded as problems
     */
    public static Settings read(
            List<Setting> known, Map<String, String> flags, Map<String, String> environment, Optional<Path> file) {
        Settings settings = new Settings();
        Properties inFile = file.map(settings::load).orElseGet(Properties::new);
        for (Setting setting : known) {
            settings.values.put(setting.key(), find(setting, flags, environment, inFile, file));
        }
        for (String key : new TreeSet<>(inFile.stringPropertyNames())) {
            if (known.stream().noneMatch(setting -> setting.key().equals(key))) {
                settings.problems.add(file.orElseThrow() + ": there is no setting '" + key + "'; there are "
                        + String.join(", ", settings.values.keySet()));
            }
        }
        return settings;
    }

    private static Value find(
            Setting setting,
            Map<String, String> flags,
            Map<String, String> environment,
            Properties inFile,
            Optional<Path> file) {
        String flag = flags.get(setting.key());
        if (flag != null) {
            return new Value(flag.strip(), setting.option());
        }
        String variable = environment.get(setting.variable());
        if (variable != null && !variable.isBlank()) {
            return new Value(variable.strip(), setting.variable());
        }
        String property = inFile.getProperty(setting.key());
        if (property != null) {
            return new Value(property.strip(), file.map(Path::toString).orElse(""));
        }
        return new Value(setting.defaultValue(), "default");
    }

    private Properties load(Path file) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (IOException e) {
            problems.add("cannot read the file of --config: " + FileErrors.reason(e));
        } catch (IllegalArgumentException e) {
            problems.add("cannot read the file " + file + " of --config: " + e.getMessage());
        }
        return properties;
    }

    /** Returns the value, or empty if it is not set. */
    public Optional<String> find(String key) {
        String text = value(key).text();
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /** Returns the value of a required setting. Records a problem and returns an empty string if it is not set. */
    public String text(String key) {
        return find(key).orElseGet(() -> {
            Setting named = Setting.of(key, "", "", "");
            problems.add(key + " is missing: give " + named.option() + ", " + named.variable() + " or '" + key
                    + "' in the file of --config");
            return "";
        });
    }

    /** Returns the value of a boolean setting. */
    public boolean isOn(String key) {
        Value value = value(key);
        if (!value.text().equals("true") && !value.text().equals("false")) {
            problem(key, "must be true or false");
        }
        return value.text().equals("true");
    }

    /** Returns a required integer of at least {@code min}. Records a problem and returns {@code min} otherwise. */
    public int number(String key, int min) {
        return parsed(key, text -> {
                    int number = Integer.parseInt(text);
                    if (number < min) {
                        throw new IllegalArgumentException("must be at least " + min);
                    }
                    return number;
                })
                .orElse(min);
    }

    /**
     * Returns a required size in bytes, of at least 1 MiB. Records a problem and returns 1 MiB otherwise. The minimum
     * catches a number without a unit.
     */
    public long size(String key) {
        long min = 1 << 20;
        return parsed(key, text -> {
                    long bytes = ByteSizes.parse("the size", text);
                    if (bytes < min) {
                        throw new IllegalArgumentException("must be at least 1MiB, with a unit, such as 512MiB or 2GB");
                    }
                    return bytes;
                })
                .orElse(min);
    }

    /** Parses a required value. Records a problem and returns empty if the value is missing or invalid. */
    public <T> Optional<T> parsed(String key, Function<String, T> parser) {
        String text = text(key);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(parser.apply(text));
        } catch (NumberFormatException e) {
            problem(key, "must be a whole number");
        } catch (IllegalArgumentException e) {
            problem(key, String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }

    /** Records that the value of {@code key} is invalid. */
    public void problem(String key, String why) {
        Value value = value(key);
        problems.add(key + " = '" + value.text() + "' (from " + value.origin() + "): " + why);
    }

    /**
     * Reports the recorded problems.
     *
     * @throws CommandException if there are any
     */
    public void check() {
        if (!problems.isEmpty()) {
            throw CommandException.usage(
                    problems.size() == 1
                            ? problems.get(0)
                            : problems.size() + " settings are wrong:\n  " + String.join("\n  ", problems));
        }
    }

    /** Returns all settings in properties format, one per line, with the origin as a comment. */
    public String print() {
        StringBuilder text = new StringBuilder();
        values.forEach(
                (key, value) -> text.append(String.format("%-40s # %s%n", key + " = " + value.text(), value.origin())));
        return text.toString();
    }

    private Value value(String key) {
        Value value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("there is no setting " + key);
        }
        return value;
    }
}
