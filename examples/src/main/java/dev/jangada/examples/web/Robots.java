package dev.jangada.examples.web;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The rules of a robots.txt file for one crawler, as specified by RFC 9309. Immutable. */
final class Robots {
    private final List<Rule> rules;

    private Robots(List<Rule> rules) {
        this.rules = rules;
    }

    /** Allows or disallows the paths that match a prefix pattern. */
    private record Rule(String path, boolean allows) {
        /** In the pattern, {@code *} matches any characters, and a final {@code $} anchors the end. */
        boolean matches(String target) {
            boolean isAnchored = path.endsWith("$");
            String[] parts = (isAnchored ? path.substring(0, path.length() - 1) : path).split("[*]", -1);
            StringBuilder pattern = new StringBuilder();
            for (String part : parts) {
                pattern.append(pattern.isEmpty() ? "" : ".*").append(Pattern.quote(part));
            }
            return Pattern.compile(pattern.append(isAnchored ? "" : ".*").toString(), Pattern.DOTALL)
                    .matcher(target)
                    .matches();
        }
    }

    /** Parses the rules for {@code crawler}, or the rules for {@code *} if the file does not name it. */
    static Robots of(String text, String crawler) {
        List<Rule> own = new ArrayList<>();
        List<Rule> common = new ArrayList<>();
        boolean isNamed = false;
        List<String> agents = new ArrayList<>();
        boolean beginsGroup = true;
        for (String line : text.split("[\\r\\n]+")) {
            String[] field = line.replaceFirst("#.*", "").split(":", 2);
            String name = field[0].strip().toLowerCase(Locale.ROOT);
            String value = field.length == 1 ? "" : field[1].strip();
            if (name.equals("user-agent")) {
                if (!beginsGroup) {
                    agents.clear();
                }
                beginsGroup = true;
                agents.add(value.toLowerCase(Locale.ROOT));
                isNamed |= value.equalsIgnoreCase(crawler);
            } else if (name.equals("allow") || name.equals("disallow")) {
                beginsGroup = false;
                Rule rule = new Rule(value, name.equals("allow"));
                if (!value.isEmpty() && agents.contains(crawler)) {
                    own.add(rule);
                } else if (!value.isEmpty() && agents.contains("*")) {
                    common.add(rule);
                }
            }
        }
        return new Robots(List.copyOf(isNamed ? own : common));
    }

    /** Returns whether a path and query may be fetched. The longest matching rule wins, and allow wins a tie. */
    boolean allows(String target) {
        return rules.stream()
                .filter(rule -> rule.matches(target))
                .max(Comparator.comparingInt((Rule rule) -> rule.path().length())
                        .thenComparing(Rule::allows))
                .map(Rule::allows)
                .orElse(true);
    }
}
