package dev.jangada.usercode.hash;

import dev.jangada.common.Checksums;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The files in the jars of a job. Classes are given by their internal names. Not thread-safe. */
final class JarFiles implements Closeable {
    private static final String CLASS = ".class";
    private static final String VERSIONS = "META-INF/versions/";

    /** So many files have a hash of their own, by which a message can name them. */
    private static final int MAX_NAMED_FILES = 200;

    /**
     * To unpack a jar of 100 MB would delay each job by seconds. Beyond this many bytes of named files, the length and
     * the CRC-32 in the jar's directory stand for the content.
     */
    private static final int MAX_READ_BYTES = 4 << 20;

    /** In a larger jar, another order of the files counts as a change. That saves the time to sort them. */
    private static final int MAX_SORTED_FILES = 5_000;

    private final List<ZipFile> jars = new ArrayList<>();
    private final List<List<ZipEntry>> entries = new ArrayList<>();
    /** The files that a multi-release jar has for certain versions of Java. */
    private final Set<String> versioned = new HashSet<>();

    private final Map<String, List<ZipFile>> holders = new HashMap<>();
    private int unreadBytes = MAX_READ_BYTES;

    JarFiles(URL[] classPath) throws IOException {
        try {
            for (URL url : classPath) {
                jars.add(new ZipFile(new File(URI.create(url.toString()))));
                entries.add(list(jars.get(jars.size() - 1)));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private List<ZipEntry> list(ZipFile jar) {
        List<ZipEntry> files = new ArrayList<>(jar.size());
        for (ZipEntry file : Collections.list(jar.entries())) {
            if (!file.isDirectory()) {
                files.add(file);
            }
            if (file.getName().startsWith(VERSIONS)) {
                versioned.add(file.getName().substring(file.getName().indexOf('/', VERSIONS.length()) + 1));
            }
        }
        if (files.size() <= MAX_SORTED_FILES) {
            files.sort(Comparator.comparing(ZipEntry::getName));
        }
        return files;
    }

    private List<ZipFile> holders(String type) {
        return holders.computeIfAbsent(
                type,
                absent -> jars.stream()
                        .filter(jar -> jar.getEntry(type + CLASS) != null)
                        .toList());
    }

    boolean contains(String type) {
        return !holders(type).isEmpty() || versioned.contains(type + CLASS);
    }

    /** Returns whether a class has one file, so that neither the order of the jars nor the JVM chooses its code. */
    boolean hasOneFile(String type) {
        return holders(type).size() == 1 && !versioned.contains(type + CLASS);
    }

    boolean areInOneJar(String type, String other) {
        return holders(type).stream().anyMatch(holders(other)::contains);
    }

    /** Returns the names of the files that start with a prefix. */
    List<String> names(String prefix) {
        List<String> names = new ArrayList<>();
        for (List<ZipEntry> files : entries) {
            for (ZipEntry file : files) {
                if (file.getName().startsWith(prefix)) {
                    names.add(file.getName());
                }
            }
        }
        return names;
    }

    /**
     * Hashes the name, the jar and the content of each file, but not its time. The keys are subjects for a message.
     *
     * @param covered the classes that are hashed elsewhere
     * @param isOwn tells the classes that the job's author edits, whose debug information is left out
     */
    Map<String, String> hashes(Set<String> covered, Predicate<String> isOwn) throws IOException {
        Map<String, String> hashes = new LinkedHashMap<>();
        Set<String> coveredFiles = new HashSet<>();
        covered.forEach(type -> coveredFiles.add(type + CLASS));
        int named = 0;
        for (int jar = 0; jar < jars.size(); jar++) {
            List<ZipEntry> files = new ArrayList<>();
            List<ZipEntry> classes = new ArrayList<>(entries.get(jar).size());
            for (ZipEntry file : entries.get(jar)) {
                if (!file.getName().endsWith(CLASS)) {
                    files.add(file);
                } else if (!coveredFiles.contains(file.getName())) {
                    classes.add(file);
                }
            }
            files.addAll(classes);
            int count = Math.min(files.size(), MAX_NAMED_FILES - named);
            named += count;
            for (ZipEntry file : files.subList(0, count)) {
                String name = file.getName();
                String subject = name.endsWith(CLASS) ? subjectOf(typeOf(name)) : "the resource " + name;
                hashes.merge(subject, jar + " " + content(jars.get(jar), file, isOwn) + " ", String::concat);
            }
            if (count < files.size()) {
                hashes.put(
                        jar == 0 ? "a file in the job's jar" : "a file in library " + jar,
                        directory(files.subList(count, files.size())));
            }
        }
        return hashes;
    }

    static String typeOf(String file) {
        return file.endsWith(CLASS) ? file.substring(0, file.length() - CLASS.length()) : "";
    }

    static String subjectOf(String type) {
        return "the class " + type.replace('/', '.');
    }

    private String content(ZipFile jar, ZipEntry file, Predicate<String> isOwn) throws IOException {
        if (file.getSize() < 0 || file.getSize() > unreadBytes) {
            return directory(List.of(file));
        }
        unreadBytes -= (int) file.getSize();
        try (InputStream in = jar.getInputStream(file)) {
            byte[] bytes = in.readNBytes((int) file.getSize());
            boolean isEdited = file.getName().endsWith(CLASS) && isOwn.test(typeOf(file.getName()));
            return HexFormat.of().formatHex(Checksums.sha256().digest(isEdited ? WithoutDebugging.of(bytes) : bytes));
        }
    }

    private static String directory(List<ZipEntry> files) {
        MessageDigest hash = Checksums.sha256();
        ByteBuffer numbers = ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES);
        for (ZipEntry file : files) {
            byte[] name = file.getName().getBytes(StandardCharsets.UTF_8);
            numbers.clear().putInt(name.length).putInt((int) file.getCrc()).putLong(file.getSize());
            hash.update(numbers.array());
            hash.update(name);
        }
        return HexFormat.of().formatHex(hash.digest());
    }

    @Override
    public void close() throws IOException {
        for (ZipFile jar : jars) {
            jar.close();
        }
    }
}
