package dev.jangada.cli.render;

import dev.jangada.api.internal.text.PrintableText;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Prints rows in aligned columns. Not thread-safe. */
public final class Table {
    private static final String GAP = "  ";

    private final List<String[]> rows = new ArrayList<>();
    private final boolean[] numeric;

    /** Creates a table. A heading that ends in {@code #} marks a numeric column, which is right-aligned. */
    public Table(String... headings) {
        numeric = new boolean[headings.length];
        String[] shown = new String[headings.length];
        for (int column = 0; column < headings.length; column++) {
            numeric[column] = headings[column].endsWith("#");
            shown[column] =
                    numeric[column] ? headings[column].substring(0, headings[column].length() - 1) : headings[column];
        }
        rows.add(shown);
    }

    public void row(Object... cells) {
        rows.add(Arrays.stream(cells)
                .map(String::valueOf)
                .map(PrintableText::ofLine)
                .toArray(String[]::new));
    }

    public void print(PrintStream to) {
        int[] widths = new int[numeric.length];
        for (String[] row : rows) {
            for (int column = 0; column < row.length; column++) {
                widths[column] = Math.max(widths[column], row[column].length());
            }
        }
        for (String[] row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < row.length; column++) {
                String padding = " ".repeat(widths[column] - row[column].length());
                line.append(column == 0 ? "" : GAP)
                        .append(numeric[column] ? padding + row[column] : row[column] + padding);
            }
            to.println(line.toString().stripTrailing());
        }
        to.flush();
    }
}
