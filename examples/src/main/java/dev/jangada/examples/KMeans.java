package dev.jangada.examples;

import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.error.JobDefinitionException;
import java.util.List;

/**
 * Moves centres to the middle of the points that are nearest to them, until none moves (Lloyd, 1957): lines of id, x and y. Reads points,
 * lines of x and y, from the input {@code points}, and where centres begin, lines of id, x and y, from {@code centres}. Of centres that
 * are equally near to a point the one with the least id has it; one that has no points stays.
 *
 * <p>Argument: {@code rounds}, how often they move at most; 100 if it is not given.
 */
public final class KMeans implements JobDefinition {

    private static final int ROUNDS = 100;

    record Point(double x, double y) {
        Point {
            if (!Double.isFinite(x) || !Double.isFinite(y)) {
                throw new JobDefinitionException("there is no point at " + x + " and " + y + ": leave it out");
            }
            x += 0.0; // -0.0 becomes 0.0, which equals() would tell apart.
            y += 0.0;
        }

        double squaredDistance(Point other) {
            double dx = x - other.x;
            double dy = y - other.y;
            return dx * dx + dy * dy;
        }
    }

    record Centre(String id, Point at) {}

    /** Points that are added up, and how many they are. */
    record Total(double x, double y, long points) {
        Total(Point point) {
            this(point.x(), point.y(), 1);
        }

        Point middle() {
            return new Point(x / points, y / points);
        }
    }

    @Override
    public void define(JobBuilder job) {
        int most = job.arguments().intValue("rounds", ROUNDS, 1, Integer.MAX_VALUE);
        Counter moved = job.counter("moved");
        DataSet<Point> points = job.readTsv(Point.class, "points");
        KeyedDataSet<String, Centre> begin =
                job.readTsv(Centre.class, "centres").keyBy(Centre::id).reduce(KMeans::refuse);
        begin.iterate(most, (centres, round) -> {
                    round.until(moved, n -> n == 0);
                    Broadcast<List<Centre>> all = centres.values().toList();
                    KeyedDataSet<String, Total> totals = points.keyBy(point -> nearest(all.get(), point))
                            .mapValues(Total::new)
                            .sum();
                    return centres.leftJoin(totals, (old, total) -> {
                        Point now = total.map(Total::middle).orElse(old.at());
                        moved.add(now.equals(old.at()) ? 0 : 1);
                        return new Centre(old.id(), now);
                    });
                })
                .writeValues();
    }

    private static Centre refuse(Centre one, Centre other) {
        throw new JobDefinitionException("two centres have the id '" + one.id() + "': give each one of its own");
    }

    private static String nearest(List<Centre> centres, Point point) {
        if (centres.isEmpty()) {
            throw new JobDefinitionException("there are no centres: give at least one, a line of id, x and y");
        }
        Centre nearest = centres.get(0);
        double least = nearest.at().squaredDistance(point);
        for (int i = 1; i < centres.size(); i++) {
            Centre centre = centres.get(i);
            double distance = centre.at().squaredDistance(point);
            if (distance < least || (distance == least && centre.id().compareTo(nearest.id()) < 0)) {
                nearest = centre;
                least = distance;
            }
        }
        return nearest.id();
    }
}
