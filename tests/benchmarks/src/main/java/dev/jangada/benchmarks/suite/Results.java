package dev.jangada.benchmarks.suite;

import dev.jangada.benchmarks.support.Summary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects the times of each system for each workload, and formats them as medians, ranges and ratios. */
final class Results {
    private final Map<String, Map<String, List<Double>>> seconds = new LinkedHashMap<>();
    private final String baseline;

    /** Creates an empty table whose ratios are relative to the system named {@code baseline}. */
    Results(String baseline) {
        this.baseline = baseline;
    }

    void add(String workload, String contestant, double time) {
        seconds.computeIfAbsent(workload, key -> new LinkedHashMap<>())
                .computeIfAbsent(contestant, key -> new ArrayList<>())
                .add(time);
    }

    /** Returns the geometric mean of the medians, for each system that has run all workloads. */
    Map<String, Double> geometricMeans() {
        return seconds.values().stream()
                .flatMap(byName -> byName.entrySet().stream())
                .filter(times -> seconds.values().stream().allMatch(byName -> byName.containsKey(times.getKey())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey,
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(
                                Collectors.averagingDouble(times ->
                                        Math.log(Summary.of(times.getValue()).median())),
                                Math::exp)));
    }

    /** Returns the medians as a Markdown table with one column for each system. */
    String medians() {
        List<String> systems = seconds.values().stream()
                .flatMap(byName -> byName.keySet().stream())
                .distinct()
                .toList();
        StringBuilder table = new StringBuilder("| Job | " + String.join(" | ", systems) + " |\n");
        table.append("|---|").append("--:|".repeat(systems.size())).append('\n');
        seconds.forEach((workload, byName) -> {
            table.append("| ").append(workload).append(" |");
            for (String system : systems) {
                List<Double> times = byName.get(system);
                table.append(
                        times == null
                                ? " |"
                                : String.format(
                                        Locale.ROOT,
                                        " %.2f |",
                                        Summary.of(times).median()));
            }
            table.append('\n');
        });
        return table.toString();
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
                    workload,
                    name,
                    summary.median(),
                    summary.minimum(),
                    summary.maximum(),
                    summary.median() / base.median()));
        }));
        return table.toString();
    }
}
