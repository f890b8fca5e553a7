package dev.jangada.benchmarks.suite;

import dev.jangada.benchmarks.support.Summary;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Collects the times of each system for each workload, and formats them as medians, ranges and ratios. */
final class Results {
    private final Map<Workload, Map<String, List<Double>>> seconds = new EnumMap<>(Workload.class);
    private final String baseline;

    /** Creates an empty table whose ratios are relative to the system named {@code baseline}. */
    Results(String baseline) {
        this.baseline = baseline;
    }

    void add(Workload workload, String contestant, double time) {
        seconds.computeIfAbsent(workload, key -> new LinkedHashMap<>())
                .computeIfAbsent(contestant, key -> new ArrayList<>())
                .add(time);
    }

    /** Returns the results as a Markdown table. */
    String table() {
        StringBuilder table = new StringBuilder();
        table.append("| job | system | median s | min to max | ratio to ")
                .append(baseline)
                .append(" |\n");
        table.append("|---|---|---|---|---|\n");
        seconds.forEach((workload, byName) -> byName.forEach((name, times) -> {
            Summary summary = Summary.of(times);
            Summary base = Summary.of(byName.getOrDefault(baseline, times));
            table.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %.2f | %.2f to %.2f | %.2f |%n",
                    workload.title(),
                    name,
                    summary.median(),
                    summary.minimum(),
                    summary.maximum(),
                    summary.median() / base.median()));
        }));
        return table.toString();
    }
}
