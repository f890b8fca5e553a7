package dev.jangada.integration.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the facts about the Java API from its {@link JavaSignatures}. */
final class JavaFacts {
    private static final String EXPERIMENTAL = "@Experimental ";
    private static final Pattern HEADER = Pattern.compile("(.*?) (class|interface) ([\\w.$]+)(.*)");
    private static final Pattern MEMBER = Pattern.compile("(public|protected) (abstract )?(static )?(final )?(.*)");

    /** Only Jangada implements these types, so they may gain abstract methods. The policy lists them too. */
    static final Set<String> PROVIDED = Set.of(
            "Aggregates",
            "Broadcast",
            "Counter",
            "Counts",
            "DataSet",
            "Iteration",
            "Jangada",
            "JangadaException",
            "JangadaProvider",
            "Job",
            "JobBuilder",
            "JobHandle",
            "Joined",
            "KeyedDataSet",
            "KeyedJoined",
            "NamedDataSet",
            "Order",
            "TaskContext");

    private JavaFacts() {}

    static List<String> of(String signatures) {
        List<String> facts = new ArrayList<>();
        for (String block : signatures.split("\n\n", -1)) {
            if (!block.startsWith(EXPERIMENTAL)) {
                addType(block.lines().map(String::strip).toList(), facts);
            }
        }
        return facts;
    }

    private static void addType(List<String> lines, List<String> facts) {
        Matcher header = match(HEADER, lines.get(0));
        String type = header.group(3);
        List<String> modifiers = List.of(header.group(1).split(" ", -1));
        boolean isOpen = !modifiers.contains("final")
                && !modifiers.contains("sealed")
                && !PROVIDED.contains(type.substring(type.lastIndexOf('.') + 1));
        facts.add(type + ": " + modifiers.get(0) + (modifiers.contains("static") ? " static " : " ") + header.group(2));
        if (isOpen) {
            facts.add(type + ": can be extended");
        }
        if (!modifiers.contains("abstract")) {
            facts.add(type + ": is concrete");
        }
        List<String> words = wordsOutsideBrackets(header.group(4));
        facts.add(type + ": has the type parameters " + (words.get(0).isEmpty() ? "<>" : words.get(0)));
        words.stream()
                .skip(1)
                .filter(word -> !Set.of("", "extends", "implements").contains(word))
                .forEach(supertype -> facts.add(type + ": is a " + supertype));
        for (String line : lines.subList(1, lines.size())) {
            Matcher member = match(MEMBER, line.replace(EXPERIMENTAL, ""));
            String signature = member.group(5);
            if (isOpen && member.group(2) != null) {
                facts.add(type + Baseline.REQUIRES + signature);
            }
            if (!line.startsWith(EXPERIMENTAL)) {
                facts.add(type + ": " + member.group(1) + (member.group(3) == null ? " " : " static ") + signature);
                if (isOpen && member.group(3) == null && member.group(4) == null) {
                    facts.add(type + ": can override " + signature);
                }
            }
        }
    }

    /** Splits at the spaces and commas that are not within type arguments. */
    private static List<String> wordsOutsideBrackets(String text) {
        List<String> words = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            char next = i < text.length() ? text.charAt(i) : ' ';
            if (next == '<' || next == '>') {
                depth += next == '<' ? 1 : -1;
            } else if (depth == 0 && (next == ' ' || next == ',')) {
                words.add(text.substring(start, i));
                start = i + 1;
            }
        }
        return words;
    }

    private static Matcher match(Pattern pattern, String line) {
        Matcher matcher = pattern.matcher(line);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("not a line of a signature file: " + line);
        }
        return matcher;
    }
}
