package dev.jangada.benchmarks.floor;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs one of the plain Java programs. */
public final class Floor {
    private record User(String name, String country) {}

    private record Visit(String user, String url, long time) {}

    private record Place(String country, String url) {}

    private Floor() {}

    /**
     * Runs one program.
     *
     * @param args the program's name, the input directory, the output file, and the number of iterations or of the query
     */
    public static void main(String[] args) throws IOException {
        Path input = Path.of(args[1]);
        int number = Integer.parseInt(args[3]);
        Stream<String> lines = switch (args[0]) {
            case "wordcount" -> wordCount(input);
            case "sort" -> sort(input);
            case "visits" -> visits(input);
            case "pagerank" -> PlainPageRank.run(input, number);
            case "kmeans" -> PlainKMeans.run(input, number);
            case "tpch" -> PlainTpch.run(input, number);
            default -> throw new IllegalArgumentException("no such program: " + args[0]);
        };
        TextFiles.write(Path.of(args[2]), lines);
    }

    private static Stream<String> wordCount(Path input) throws IOException {
        Map<String, Long> total = new HashMap<>();
        for (Path file : TextFiles.list(input)) {
            Map<String, Long> counts = TextFiles.query(
                    file,
                    lines -> lines.flatMap(line -> Arrays.stream(line.split(" ")))
                            .collect(groupingBy(word -> word, counting())));
            counts.forEach((word, count) -> total.merge(word, count, Long::sum));
        }
        return total.entrySet().stream().map(word -> word.getKey() + "\t" + word.getValue());
    }

    /** Sorts whole lines. That equals a stable sort by key, because the record's number follows its key. */
    private static Stream<String> sort(Path input) throws IOException {
        List<String> all = new ArrayList<>();
        for (Path file : TextFiles.list(input)) {
            all.addAll(TextFiles.query(file, Stream::toList));
        }
        String[] lines = all.toArray(String[]::new);
        Arrays.parallelSort(lines);
        return Arrays.stream(lines);
    }

    private static Stream<String> visits(Path input) {
        Map<String, User> users = TextFiles.query(
                input.resolve("users.tsv"),
                row -> new User(row[0], row[1]),
                all -> all.collect(toMap(User::name, user -> user)));
        Map<Place, Long> counts = TextFiles.query(
                input.resolve("visits.tsv"),
                row -> new Visit(row[0], row[1], Long.parseLong(row[2])),
                all -> all.<Place>mapMulti((visit, out) -> {
                            User user = users.get(visit.user());
                            if (user != null) {
                                out.accept(new Place(user.country(), visit.url()));
                            }
                        })
                        .collect(groupingBy(place -> place, counting())));
        return counts.entrySet().stream()
                .map(place -> place.getKey().country() + "\t" + place.getKey().url() + "\t" + place.getValue());
    }
}
