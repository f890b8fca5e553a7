package dev.jangada.testing;

import dev.jangada.api.internal.text.PrintableText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the output and counters of two runs. Record order is ignored, because it depends on the number of parts. */
final class RunComparison {
    private static final Pattern FRACTION =
            Pattern.compile("(?<![\\w.])-?\\d+(?:\\.\\d+(?:E-?\\d+)?|E-?\\d+)(?![\\w.])");

    /** The maximum relative difference that counts as rounding. */
    private static final double ROUNDING = 1e-9;

    private RunComparison() {}

    /**
     * Describes a difference between two runs, or returns empty if there is none.
     *
     * @param allowsRounding whether floating-point numbers may differ by {@link #ROUNDING}
     */
    static Optional<String> difference(Interpreter.Outcome first, Interpreter.Outcome second, boolean allowsRounding) {
        Optional<String> beyondRounding = ofRecords(first.records(), second.records(), true)
                .or(() -> ofCounters(first.counters(), second.counters()));
        if (allowsRounding || beyondRounding.isPresent()) {
            return beyondRounding;
        }
        return ofRecords(first.records(), second.records(), false)
                .map(difference ->
                        difference + " (if that is rounding, add with sum(), average() or ExactSum, which are"
                                + " exact, or accept it with LocalRun.allowRounding())");
    }

    private static Optional<String> ofCounters(Map<String, Long> first, Map<String, Long> second) {
        Set<String> names = new TreeSet<>(first.keySet());
        names.addAll(second.keySet());
        return names.stream()
                .filter(name -> !Objects.equals(first.get(name), second.get(name)))
                .findFirst()
                .map(name -> "counter '" + name + "' is " + Objects.toString(first.get(name), "absent")
                        + " in one run and " + Objects.toString(second.get(name), "absent") + " in another");
    }

    private static Optional<String> ofRecords(
            List<OutputRecord> first, List<OutputRecord> second, boolean allowsRounding) {
        Map<String, Integer> missing = new HashMap<>();
        second.forEach(record -> missing.merge(text(record), 1, Integer::sum));
        List<String> onlyFirst = new ArrayList<>();
        for (OutputRecord record : first) {
            String text = text(record);
            if (missing.merge(text, -1, Integer::sum) < 0) {
                missing.remove(text);
                onlyFirst.add(text);
            }
        }
        List<String> onlySecond = new ArrayList<>();
        missing.forEach((text, times) -> onlySecond.addAll(Collections.nCopies(times, text)));
        if (allowsRounding) {
            removeAlike(onlyFirst, onlySecond);
        }
        Collections.sort(onlyFirst);
        Collections.sort(onlySecond);
        if (onlyFirst.isEmpty() && onlySecond.isEmpty()) {
            return Optional.empty();
        } else if (onlyFirst.isEmpty()) {
            return Optional.of(shown(onlySecond.get(0)) + " is written more often in one run than in another");
        } else if (onlySecond.isEmpty()) {
            return Optional.of(shown(onlyFirst.get(0)) + " is written more often in one run than in another");
        }
        return Optional.of(shown(onlyFirst.get(0)) + " in one run is " + shown(onlySecond.get(0)) + " in another");
    }

    /** Returns a record as Latin-1 text, which keeps distinct bytes distinct. The name of its output is prepended. */
    private static String text(OutputRecord record) {
        String text = new String(record.bytes().toByteArray(), StandardCharsets.ISO_8859_1);
        byte[] output = record.output().getBytes(StandardCharsets.UTF_8);
        return output.length == 0 ? text : new String(output, StandardCharsets.ISO_8859_1) + ": " + text;
    }

    private static String shown(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        int end = text.endsWith("\n") ? bytes.length - 1 : bytes.length;
        return PrintableText.quoted(bytes, 0, end);
    }

    /** Removes the pairs of records that differ only by rounding. */
    private static void removeAlike(List<String> first, List<String> second) {
        Map<String, List<String>> byRest = new HashMap<>();
        for (String text : second) {
            byRest.computeIfAbsent(rest(text), absent -> new ArrayList<>()).add(text);
        }
        first.removeIf(text -> {
            List<String> candidates = byRest.getOrDefault(rest(text), new ArrayList<>());
            for (int i = 0; i < candidates.size(); i++) {
                if (isAlike(text, candidates.get(i))) {
                    candidates.remove(i);
                    return true;
                }
            }
            return false;
        });
        second.clear();
        byRest.values().forEach(second::addAll);
    }

    /** Replaces each floating-point number with a placeholder outside Latin-1. */
    private static String rest(String text) {
        return FRACTION.matcher(text).replaceAll("\uffff");
    }

    /** Returns whether the numbers in two otherwise equal texts differ only by rounding. */
    private static boolean isAlike(String first, String second) {
        Matcher ours = FRACTION.matcher(first);
        Matcher theirs = FRACTION.matcher(second);
        while (ours.find() && theirs.find()) {
            double a = Double.parseDouble(ours.group());
            double b = Double.parseDouble(theirs.group());
            if (Math.abs(a - b) > ROUNDING * Math.max(Math.abs(a), Math.abs(b))) {
                return false;
            }
        }
        return true;
    }
}
