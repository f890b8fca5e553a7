package dev.jangada.client.internal.shipping;

import dev.jangada.client.InvalidJobException;
import dev.jangada.client.InvalidJobException.Fault;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Looks up built-in jobs in the resource {@code META-INF/jangada/jobs.properties}. The resource is in
 * {@code jangada-examples}, which the client does not depend on.
 */
public final class BuiltInJobs {
    private static final String RESOURCE = "META-INF/jangada/jobs.properties";
    private static final String CLASS = ".class";

    private BuiltInJobs() {}

    /**
     * A job that can be run by name.
     *
     * @param name the name for {@code jangada run}
     * @param className the class that defines the job
     * @param description a one-line description
     * @param arguments the arguments in usage syntax; empty if there are none
     */
    public record BuiltInJob(String name, String className, String description, String arguments) {}

    /** Returns the built-in jobs by name. The map is empty if {@code jangada-examples} is not on the class path. */
    public static SortedMap<String, BuiltInJob> all() {
        SortedMap<String, BuiltInJob> jobs = new TreeMap<>();
        Properties properties = read();
        for (String key : properties.stringPropertyNames()) {
            if (key.endsWith(CLASS)) {
                String name = key.substring(0, key.length() - CLASS.length());
                jobs.put(
                        name,
                        new BuiltInJob(
                                name,
                                properties.getProperty(key),
                                properties.getProperty(name + ".description", ""),
                                properties.getProperty(name + ".arguments", "")));
            }
        }
        return Collections.unmodifiableSortedMap(jobs);
    }

    /** Loads the class of a built-in job, or throws {@link InvalidJobException} if there is none. */
    static Class<?> load(String name) {
        return load(name, all());
    }

    static Class<?> load(String name, SortedMap<String, BuiltInJob> jobs) {
        if (jobs.isEmpty()) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    "the built-in job '" + name + "' is not on the class path:"
                            + " add the dependency dev.jangada:jangada-examples",
                    null);
        }
        BuiltInJob job = jobs.get(name);
        if (job == null) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    "there is no built-in job '" + name + "': the built-in jobs are "
                            + String.join(", ", jobs.keySet()),
                    null);
        }
        try {
            return Class.forName(job.className());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(RESOURCE + " names the class " + job.className() + ", which is missing", e);
        }
    }

    private static Properties read() {
        Properties properties = new Properties();
        try (InputStream resource = BuiltInJobs.class.getClassLoader().getResourceAsStream(RESOURCE)) {
            if (resource != null) {
                properties.load(new InputStreamReader(resource, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + RESOURCE, e);
        }
        return properties;
    }
}
