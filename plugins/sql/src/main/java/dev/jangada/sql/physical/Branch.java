package dev.jangada.sql.physical;

import dev.jangada.sql.table.TableAccess;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A query that has not run yet, and that can still take more operators. Immutable.
 *
 * @param scans the table whose splits are the tasks; at most one
 * @param maxTasks the number of shares into which its channels can be divided
 * @param ordered whether the rows of its tasks, one task after the other, have an order that is valid for the query and
 *     the same in every run
 * @param spills whether DuckDB may use the disk
 * @param actions what it does, for its name
 * @param notes sentences for {@code jangada plan}
 */
public record Branch(
        String sql,
        List<TableAccess> scans,
        List<Channel> channels,
        int maxTasks,
        boolean ordered,
        boolean spills,
        List<String> actions,
        List<String> notes) {

    static Branch of(String sql, List<TableAccess> scans, List<Channel> channels, int maxTasks, boolean ordered) {
        return new Branch(
                sql,
                scans,
                channels,
                maxTasks,
                ordered,
                true,
                scans.stream().map(scan -> "scan " + scan.table().name()).toList(),
                List.of());
    }

    Branch with(String query, boolean isOrdered) {
        return new Branch(query, scans, channels, maxTasks, isOrdered, spills, actions, notes);
    }

    /** Returns a branch whose query also reads another branch. At most one of them may have a scan. */
    Branch with(Branch other, String query, boolean isOrdered) {
        return new Branch(
                query,
                concat(scans, other.scans),
                concat(channels, other.channels),
                Math.min(maxTasks, other.maxTasks),
                isOrdered,
                spills && other.spills,
                concat(actions, other.actions),
                concat(notes, other.notes));
    }

    Branch inOneTask() {
        return new Branch(sql, scans, channels, 1, ordered, spills, actions, notes);
    }

    Branch inMemory() {
        return new Branch(sql, scans, channels, maxTasks, ordered, false, actions, notes);
    }

    Branch doing(String action, String... more) {
        return new Branch(
                sql,
                scans,
                channels,
                maxTasks,
                ordered,
                spills,
                concat(actions, List.of(action)),
                concat(notes, List.of(more)));
    }

    int tasks(Sizing sizing) {
        if (!scans.isEmpty()) {
            return sizing.splits(scans.get(0).table());
        }
        int bySize = sizing.buckets(channels.stream()
                .filter(channel -> channel.share() != Channel.Share.ALL)
                .mapToLong(Channel::bytes)
                .sum());
        return Math.min(maxTasks, channels.stream().mapToInt(Channel::minTasks).reduce(bySize, Math::max));
    }

    /** Returns the distinct elements of two collections, in order. */
    static <T> List<T> concat(Collection<T> first, Collection<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
