package dev.jangada.benchmarks.floor;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.groupingByConcurrent;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.summingDouble;
import static java.util.stream.Collectors.toList;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The built-in job {@code pagerank} without the engine. */
final class PlainPageRank {
    private static final double DAMPING = 0.85;
    private static final double BASE_RANK = 0.15;

    private record Link(String from, String to) {}

    private record Share(String page, double rank) {}

    private record Page(String name, List<String> links, double rank) {
        Stream<Share> shares() {
            return links.stream().map(to -> new Share(to, rank / links.size()));
        }

        Page receiving(double sum) {
            return new Page(name, links, BASE_RANK + DAMPING * sum);
        }
    }

    private PlainPageRank() {}

    static Stream<String> run(Path input, int rounds) {
        List<Page> pages = read(input.resolve("links.tsv"));
        for (int round = 0; round < rounds; round++) {
            Map<String, Double> received = pages.parallelStream()
                    .flatMap(Page::shares)
                    .collect(groupingBy(Share::page, summingDouble(Share::rank)));
            pages = pages.parallelStream()
                    .map(page -> page.receiving(received.getOrDefault(page.name(), 0.0)))
                    .toList();
        }
        return pages.stream().map(page -> page.name() + "\t" + page.rank());
    }

    /** Returns every page that occurs as a source or a target. */
    private static List<Page> read(Path file) {
        Map<String, List<String>> links = TextFiles.query(
                file,
                row -> new Link(row[0], row[1]),
                all -> all.collect(groupingByConcurrent(Link::from, mapping(Link::to, toList()))));
        links.values().parallelStream()
                .flatMap(List::stream)
                .forEach(to -> links.computeIfAbsent(to, page -> List.of()));
        return links.entrySet().stream()
                .map(page -> new Page(page.getKey(), page.getValue(), 1.0))
                .toList();
    }
}
