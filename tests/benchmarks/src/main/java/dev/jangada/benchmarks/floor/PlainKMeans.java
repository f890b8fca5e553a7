package dev.jangada.benchmarks.floor;

import static java.util.stream.Collectors.toMap;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The built-in job {@code kmeans} without the engine. Unlike that job, it rounds after each addition. */
final class PlainKMeans {
    private record Point(double x, double y) {
        Point(String x, String y) {
            this(Double.parseDouble(x), Double.parseDouble(y));
        }

        double squaredDistance(Point other) {
            return (x - other.x) * (x - other.x) + (y - other.y) * (y - other.y);
        }
    }

    private record Centre(String id, Point at) {}

    private record Total(double x, double y, long points) {
        Total plus(Total other) {
            return new Total(x + other.x, y + other.y, points + other.points);
        }
    }

    private PlainKMeans() {}

    static Stream<String> run(Path input, int rounds) {
        List<Point> points =
                TextFiles.query(input.resolve("points.tsv"), row -> new Point(row[0], row[1]), Stream::toList);
        List<Centre> centres = TextFiles.query(
                input.resolve("centres.tsv"),
                row -> new Centre(row[0], new Point(row[1], row[2])),
                all -> all.sorted(Comparator.comparing(Centre::id)).toList());
        for (int round = 0; round < rounds; round++) {
            centres = moved(centres, points);
        }
        return centres.stream()
                .map(centre -> centre.id() + "\t" + centre.at().x() + "\t"
                        + centre.at().y());
    }

    private static List<Centre> moved(List<Centre> centres, List<Point> points) {
        Map<String, Total> totals = points.parallelStream()
                .collect(toMap(
                        point -> nearest(centres, point), point -> new Total(point.x(), point.y(), 1), Total::plus));
        return centres.stream()
                .map(old -> {
                    Total total = totals.get(old.id());
                    return total == null
                            ? old
                            : new Centre(old.id(), new Point(total.x() / total.points(), total.y() / total.points()));
                })
                .toList();
    }

    /** Returns the id of the first centre with the smallest distance. */
    private static String nearest(List<Centre> centres, Point point) {
        String nearest = "";
        double minDistance = Double.POSITIVE_INFINITY;
        for (Centre centre : centres) {
            double distance = centre.at().squaredDistance(point);
            if (distance < minDistance) {
                nearest = centre.id();
                minDistance = distance;
            }
        }
        return nearest;
    }
}
