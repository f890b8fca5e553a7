package dev.jangada.testsupport.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A deliberately planted bug, defined as replacements in the production source code.
 *
 * @param name a short, hyphenated name
 * @param breaks a description of the bug
 * @param mask the mutant that removes a second safeguard, if this bug is visible only without that safeguard
 * @param edits the replacements
 */
public record Mutant(String name, String breaks, Optional<String> mask, List<Edit> edits) {
    public Mutant {
        edits = List.copyOf(edits);
    }

    public boolean isMasked() {
        return mask.isPresent();
    }

    /** Returns the files that the mutant changes. */
    public Set<String> files() {
        return edits.stream().map(Edit::file).collect(Collectors.toSet());
    }

    /**
     * One replacement. Matching ignores differences in white space, so that formatting does not matter.
     *
     * @param file the path from the repository root
     * @param old the text to replace, which must occur exactly once
     * @param now the replacement
     */
    public record Edit(String file, String old, String now) {
        /** Returns {@code source} with the replacement applied. */
        String in(String source) {
            StringBuilder pattern = new StringBuilder();
            for (String word : old.strip().split("\\s+")) {
                pattern.append(pattern.isEmpty() ? "" : "\\s+").append(Pattern.quote(word));
            }
            Matcher matcher = Pattern.compile(pattern.toString()).matcher(source);
            if (!matcher.find()) {
                throw new IllegalStateException(file + " no longer contains this text; update the mutant: " + old);
            }
            String changed = source.substring(0, matcher.start()) + now + source.substring(matcher.end());
            if (matcher.find()) {
                throw new IllegalStateException(
                        file + " contains this text more than once; add context to the mutant: " + old);
            }
            return changed;
        }
    }

    /** Returns the changed sources by file, with all {@code mutants} applied. The mutants must not overlap. */
    public static Map<String, String> sources(Path root, List<Mutant> mutants) throws IOException {
        Map<String, String> sources = new LinkedHashMap<>();
        for (Mutant mutant : mutants) {
            for (Edit edit : mutant.edits) {
                String source = sources.get(edit.file);
                source = source == null ? Files.readString(root.resolve(edit.file)) : source;
                sources.put(edit.file, edit.in(source));
            }
        }
        return sources;
    }

    /**
     * Parses a list of mutants. Each starts with {@code == name: description}, or with
     * {@code =~ name behind other: description} if it is masked. Then follow a line {@code @ file}, lines of old text
     * that start with {@code -}, and lines of new text that start with {@code +}.
     */
    public static List<Mutant> read(String text) {
        List<Mutant> mutants = new ArrayList<>();
        for (String part : text.split("(?m)^=(?==|~)")) {
            if (part.startsWith("= ") || part.startsWith("~ ")) {
                mutants.add(one(part));
            }
        }
        return mutants;
    }

    private static Mutant one(String part) {
        List<String> lines = part.lines().toList();
        String[] title = lines.get(0).substring(2).split(": ", 2);
        List<Edit> edits = new ArrayList<>();
        String file = "";
        StringBuilder old = new StringBuilder();
        StringBuilder now = new StringBuilder();
        for (String line : lines.subList(1, lines.size())) {
            boolean isOld = line.startsWith("-");
            if (!old.isEmpty() && (line.startsWith("@") || (isOld && !now.isEmpty()))) {
                edits.add(new Edit(file, old.toString(), now.toString()));
                old.setLength(0);
                now.setLength(0);
            }
            if (line.startsWith("@ ")) {
                file = line.substring(2);
            } else if (isOld) {
                old.append(line.substring(1)).append('\n');
            } else if (line.startsWith("+")) {
                now.append(line.substring(1)).append('\n');
            }
        }
        edits.add(new Edit(file, old.toString(), now.toString()));
        String[] names = title[0].split(" behind ", 2);
        Optional<String> mask = part.startsWith("~") ? Optional.of(names[1]) : Optional.empty();
        return new Mutant(names[0], title[1], mask, edits);
    }
}
