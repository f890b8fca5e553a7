package dev.jangada.architecture;

import java.util.ArrayList;
import java.util.List;

/**
 * A fault that the tests must cover, as listed in {@code scenarios.txt}.
 *
 * @param row the section of the table
 * @param id the id that a test names in {@code @Tag("scenario:ID")}
 * @param what a description of the fault
 * @param whyNot the reason why no test covers it, or empty
 */
record Scenario(String row, String id, String what, String whyNot) {

    /** Parses the lines of {@code scenarios.txt}. */
    static List<Scenario> parse(List<String> lines) {
        List<Scenario> scenarios = new ArrayList<>();
        String row = "";
        for (String line : lines) {
            if (line.startsWith("ROW ")) {
                row = line.substring(4).strip();
            } else if (!line.isBlank() && !line.startsWith("#")) {
                String[] fields = line.split("\\|", -1);
                if (fields.length < 2) {
                    throw new IllegalArgumentException("scenarios.txt: not 'id | what': " + line);
                }
                String whyNot = fields.length > 2 ? fields[2].strip() : "";
                scenarios.add(new Scenario(row, fields[0].strip(), fields[1].strip(), whyNot));
            }
        }
        return scenarios;
    }
}
