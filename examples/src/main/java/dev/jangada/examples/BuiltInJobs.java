package dev.jangada.examples;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/** The catalog of built-in jobs, read from {@code META-INF/jangada/jobs.properties}. */
public final class BuiltInJobs {

    /**
     * The resource that lists the jobs, with the keys {@code NAME.class}, {@code NAME.description} and
     * {@code NAME.arguments}.
     */
    public static final String RESOURCE = "META-INF/jangada/jobs.properties";

    private static final String CLASS = ".class";

    private BuiltInJobs() {}

    /**
     * A job that can be run by name.
     *
     * @param name the name for {@code jangada run}
     * @param className the class that implements {@link dev.jangada.api.JobDefinition}
     * @param description a one-line description
     * @param arguments the arguments in usage syntax; empty if there are none
     */
    public record BuiltInJob(String name, String className, String description, String arguments) {}

    /** Returns all built-in jobs, sorted by name. */
    public static SortedMap<String, BuiltInJob> all() {
        Properties properties = load();
        SortedMap<String, BuiltInJob> jobs = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            if (key.endsWith(CLASS)) {
                String name = key.substring(0, key.length() - CLASS.length());
                String description = properties.getProperty(name + ".description", "");
                String arguments = properties.getProperty(name + ".arguments", "");
                jobs.put(name, new BuiltInJob(name, properties.getProperty(key, ""), description, arguments));
            }
        }
        return Collections.unmodifiableSortedMap(jobs);
    }

    private static Properties load() {
        Properties properties = new Properties();
        try (InputStream resource = BuiltInJobs.class.getClassLoader().getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IllegalStateException("jangada-examples is missing the resource " + RESOURCE);
            }
            properties.load(new InputStreamReader(resource, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + RESOURCE, e);
        }
        return properties;
    }
}
