package dev.jangada.examples.web;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Knows what the robots.txt of a host says to one crawler, as RFC 9309 reads it. Immutable. */
final class Robots {
    private final List<Rule> rules;

    private Robots(List<Rule> rules) {
        this.rules = rules;
    }

    /** Allows or forbids paths that begin in some way. */
    private record Rule(String path, boolean allows) {
        /** A star stands for anything, and a dollar at the end for the end. */
        boolean matches(String target) {
            boolean isWhole = path.endsWith("$");
            String[] parts = (isWhole ? path.substring(0, path.length() - 1) : path).split("[*]", -1);
            StringBuilder pattern = new StringBuilder();
            for (String part : parts) {
                pattern.append(pattern.isEmpty() ? "" : ".*").append(Pattern.quote(part));
            }
            return Pattern.compile(pattern.append(isWhole ? "" : ".*").toString(), Pattern.DOTALL)
                    .matcher(target)
                    .matches();
        }
    }

    /** The rules for a crawler, or else those for all. */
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

    /** Whether a path with its query may be fetched: the longest rule decides, and of two the one that allows it. */
    boolean allows(String target) {
        return rules.stream()
                .filter(rule -> rule.matches(target))
                .max(Comparator.comparingInt((Rule rule) -> rule.path().length())
                        .thenComparing(Rule::allows))
                .map(Rule::allows)
                .orElse(true);
    }
}
