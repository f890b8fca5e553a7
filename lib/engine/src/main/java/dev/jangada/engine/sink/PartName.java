package dev.jangada.engine.sink;

/** Formats the names of output parts. */
public final class PartName {

    private static final int DIGITS = 5;

    private PartName() {}

    /** Returns the name of a map task's part in a map-only job, such as {@code part-m-00012}. */
    public static String ofMap(int index) {
        return "part-m-" + padded(index);
    }

    /** Returns the name of a reduce task's part, such as {@code part-r-00012}. */
    public static String ofReduce(int index) {
        return "part-r-" + padded(index);
    }

    private static String padded(int index) {
        String digits = Integer.toString(index);
        return "0".repeat(Math.max(0, DIGITS - digits.length())) + digits;
    }
}
