package dev.jangada.architecture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds retired words in a text. {@code retired-words.txt} lists the words and explains how they are matched. */
final class Vocabulary {
    private static final Pattern IDENTIFIER = Pattern.compile("\\w+");
    private static final Pattern WORD_BOUNDARY = Pattern.compile("_|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");
    private static final Pattern PREFIX = Pattern.compile("[A-Z]+_");

    /** Marks a line that must keep a retired word, for example because the word is part of a stored format. */
    private static final String EXEMPTION = "retired-word:";

    private final Map<String, String> replacements = new HashMap<>();

    /** Parses lines of the form {@code word word ... | replacement}. */
    Vocabulary(List<String> lines) {
        for (String line : lines) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] columns = line.split("\\|");
                for (String word : columns[0].strip().split(" +")) {
                    replacements.put(word, columns[1].strip());
                }
            }
        }
    }

    /** Returns a message for each use of a retired word, with its location and its replacement. */
    List<String> violations(String path, String text) {
        List<String> violations = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).contains(EXEMPTION) || (i > 0 && lines.get(i - 1).contains(EXEMPTION))) {
                continue;
            }
            Matcher identifier = IDENTIFIER.matcher(lines.get(i));
            while (identifier.find()) {
                for (String word : retiredWordsIn(identifier.group())) {
                    violations.add(
                            "%s:%d: '%s' is retired; use %s".formatted(path, i + 1, word, replacements.get(word)));
                }
            }
        }
        return violations;
    }

    private List<String> retiredWordsIn(String identifier) {
        List<String> candidates = new ArrayList<>(List.of(identifier));
        Matcher prefix = PREFIX.matcher(identifier);
        if (prefix.lookingAt()) {
            candidates.add(prefix.group());
        }
        for (String word : WORD_BOUNDARY.split(identifier)) {
            candidates.add(word.toLowerCase(Locale.ROOT));
        }
        return candidates.stream().filter(replacements::containsKey).distinct().toList();
    }
}
