package dev.jangada.testing;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The objects that one run has written, and its files in user-defined formats. Both are kept by the path of their
 * output.
 */
final class WrittenOutputs {

    private final Map<String, ByteArrayOutputStream> files = new TreeMap<>();
    private final Map<String, List<Object>> objects = new TreeMap<>();

    /** Returns the file of an output. The files of several iterations of a loop are concatenated. */
    ByteArrayOutputStream file(String output) {
        return files.computeIfAbsent(output, absent -> new ByteArrayOutputStream());
    }

    Map<String, ByteArrayOutputStream> files() {
        return files;
    }

    void add(String output, Object record) {
        objects.computeIfAbsent(output, absent -> new ArrayList<>()).add(record);
    }

    /** Returns the objects of an output and of its {@code key=value} directories. */
    List<Object> objects(String output) {
        Pattern paths = Pattern.compile(output.isEmpty() ? "([^/]*=.*)?" : Pattern.quote(output) + "(/.*)?");
        return objects.entrySet().stream()
                .filter(each -> paths.matcher(each.getKey()).matches())
                .flatMap(each -> each.getValue().stream())
                .toList();
    }
}
