package dev.jangada.usercode.classfile;

import dev.jangada.usercode.loader.UserClassLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the classes that the author of a job wrote from libraries. The checks leave out libraries, because most of them
 * read system properties and keep state that does not affect their results. A fat jar contains both, so the package
 * decides. Thread-safe.
 *
 * @param job one of the author's classes
 */
public record OwnClasses(Class<?> job) {
    /** The start of a package name that is a reversed domain name, such as {@code com/acme/}. */
    private static final Pattern ORGANIZATION =
            Pattern.compile("((io|com)/git(hub|lab)|org/apache|dev/jangada|[a-z]{2}/(co|com|org|ac|edu|gov))/\\w+/"
                    + "|(com|org|net|edu|gov|dev|info|[a-z]{2})/\\w+/");
    /** Common libraries whose packages are not named after a domain. */
    private static final Pattern LIBRARY =
            Pattern.compile("(javax?|jakarta|kotlinx?|scala|groovy|clojure|okhttp3|okio|reactor|picocli|software)/.*");

    /** Returns a reader of these classes. */
    public ClassFiles files() {
        return new ClassFiles(job.getClassLoader(), this::contains, true);
    }

    public boolean contains(Class<?> type) {
        return !type.getModule().isNamed() && contains(internalName(type));
    }

    /** Tests a class that is given by its internal name. */
    public boolean contains(String name) {
        if (name.startsWith("[") || UserClassLoader.isShared(name.replace('/', '.'))) {
            return false;
        } else if (organization(name).equals(organization(internalName(job)))) {
            return true;
        }
        return !ORGANIZATION.matcher(name).lookingAt()
                && !LIBRARY.matcher(name).matches()
                && location(name).equals(location(internalName(job)));
    }

    private static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private static String organization(String name) {
        Matcher domain = ORGANIZATION.matcher(name);
        return domain.lookingAt() ? domain.group() : name.substring(0, name.indexOf('/') + 1);
    }

    /** Returns the URL of the jar or directory that contains a class. */
    private String location(String name) {
        return String.valueOf(job.getClassLoader().getResource(name + ".class")).replace(name + ".class", "");
    }
}
