package dev.jangada.engine.source;

import dev.jangada.engine.input.FileRange;
import dev.jangada.planner.OperatorCode;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.nio.charset.StandardCharsets;

/**
 * The identity of a piece of input whose result a cache holds: a range of a file, a generated task, or what an earlier
 * step has computed from one of these.
 *
 * @param label names it for users
 * @param name stays the same when its content changes
 * @param content differs whenever its content does; empty if it cannot be identified
 * @param columns a hash of the format's survey
 */
public record Unit(String label, String name, String content, String columns) {
    /** A unit whose result cannot be stored. */
    static final Unit UNKNOWN = new Unit("", "", "", "");

    /** Returns the unit of a range of a file. */
    public static Unit of(FileRange range, Storage storage) throws StorageException {
        String extent = " " + range.length() + " " + range.firstLine() + " " + range.isBzip2Part();
        return new Unit(
                "the file " + range.displayName(),
                range.offset() + " " + range.path() + "\0" + range.displayName(),
                storage.stamp(range.path(), range.version())
                        .map(stamp -> stamp + extent)
                        .orElse(""),
                OperatorCode.digest(range.survey()));
    }

    /** Returns the unit of a task of {@code generate}. */
    public static Unit ofTask(int number) {
        return new Unit("", "task " + number, "generated", "");
    }

    /** Returns the mark with which a result starts, given its name in the cache and a hash of its records. */
    public static byte[] mark(String name, String content) {
        return (name + " " + content).getBytes(StandardCharsets.UTF_8);
    }

    static Unit ofMark(byte[] mark) {
        String text = new String(mark, StandardCharsets.UTF_8);
        int space = text.indexOf(' ');
        return new Unit("", text.substring(0, space), text.substring(space + 1), "");
    }
}
