package dev.jangada.sql.physical;

import dev.jangada.api.staged.Size;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.logical.JoinKind;
import dev.jangada.sql.logical.Plan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Brings the matching rows of a join together. The side that seems smaller, the <i>build</i> side, runs first. Its
 * measured size decides whether it is copied to all tasks of the <i>probe</i> side, or whether both are hashed. Used
 * once.
 */
final class JoinPlacement {
    /** Hashing and moving a byte of the probe side costs about as much as adding this many to a task's hash table. */
    private static final int EXCHANGE_COST = 2;

    private final Plan.Join join;
    private final List<Column> result;
    private final Exchanges exchanges;
    private final Sizing sizing;
    private final boolean buildsLeft;
    private Relation build;
    private Relation probe;

    JoinPlacement(
            Plan.Join join, Relation left, Relation right, List<Column> result, Exchanges exchanges, Sizing sizing) {
        this.join = join;
        this.result = result;
        this.exchanges = exchanges;
        this.sizing = sizing;
        boolean isLeftSmall = left.size().bytes() < Math.min(right.size().bytes(), sizing.broadcastBytes());
        this.buildsLeft = join.keys().isEmpty()
                ? join.kind().canCopy(true) && (isLeftSmall || !join.kind().canCopy(false))
                : isLeftSmall;
        this.build = buildsLeft ? left : right;
        this.probe = buildsLeft ? right : left;
    }

    Relation place() {
        boolean canCopy = join.kind().canCopy(buildsLeft);
        if (join.keys().isEmpty()
                && canCopy
                && join.kind().mayCompareAllPairs()
                && build.size().rows() > 1) {
            build = exchanges.store(build);
            probe = exchanges.spread(probe, build.size().rows());
        }
        boolean areSmall = exchanges.isInOneTask(build) && exchanges.isInOneTask(probe);
        if ((areSmall && build.only().scans().isEmpty()) || (join.keys().isEmpty() && !canCopy)) {
            probe = exchanges.gather(probe, "join", "A full join without an equality");
            return joined(
                    exchanges
                            .gather(areSmall && build.only().scans().isEmpty() ? build : exchanges.store(build))
                            .only(),
                    "join");
        } else if (join.keys().isEmpty()) {
            return joined(exchanges.broadcast(build), "broadcast join");
        }
        List<Integer> chosen = Stream.of(
                        probe.keysAmong(keys(!buildsLeft)),
                        build.keysAmong(keys(buildsLeft)),
                        IntStream.range(0, join.keys().size()).boxed().toList())
                .filter(indexes -> !indexes.isEmpty())
                .findFirst()
                .orElseThrow();
        List<Column> buildKeys = chosen.stream().map(keys(buildsLeft)::get).toList();
        List<Column> probeKeys = chosen.stream().map(keys(!buildsLeft)::get).toList();
        if (exchanges.isInOneTask(build) || !build.isHashedBy(buildKeys) || !probe.isHashedBy(probeKeys)) {
            // Buckets cost little, and save another pass if the side turns out to be large.
            build = exchanges.store(
                    isWorthCopying() && (canCopy || build.isStored())
                            ? build
                            : exchanges.hash(build, buildKeys, probe.size().bytes()));
            if (canCopy && isWorthCopying()) {
                return joined(exchanges.broadcast(build), "broadcast join");
            } else if (join.kind().canCopy(!buildsLeft) && isWorthCopying() && !probe.isHashedBy(probeKeys)) {
                dropUnmatched();
            }
        }
        probe = exchanges.hash(probe, probeKeys, build.size().bytes());
        build = exchanges.hash(build, buildKeys, probe.size().bytes());
        List<Set<Column>> keys = new ArrayList<>();
        for (int i = 0; i < chosen.size(); i++) {
            Set<Column> equal = new HashSet<>(
                    join.kind().padsWithNulls(buildsLeft)
                            ? Set.of()
                            : build.keys().get(i));
            equal.addAll(
                    join.kind().padsWithNulls(!buildsLeft)
                            ? Set.of()
                            : probe.keys().get(i));
            keys.add(equal);
        }
        return joined(build.only(), "hash join").withKeys(keys);
    }

    /** Returns whether {@link #place} has left the rows of an input in their tasks. */
    boolean hasKeptInPlace(Relation input) {
        return probe.equals(input);
    }

    private List<Column> keys(boolean left) {
        return join.keys().stream().map(left ? Plan.Key::left : Plan.Key::right).toList();
    }

    private boolean isWorthCopying() {
        long copies = probe.tasks(sizing) - 1L;
        return build.size().bytes() < sizing.broadcastBytes()
                && copies * build.size().bytes() <= EXCHANGE_COST * probe.size().bytes() + sizing.broadcastBytes();
    }

    /** Drops the probe rows without a match before they move, for a small build side that cannot be copied. */
    private void dropUnmatched() {
        Branch all = exchanges.broadcast(build);
        String equal = String.join(
                " AND ",
                join.keys().stream()
                        .map(key -> "(" + key.left().sql() + " " + key.operator() + " "
                                + key.right().sql() + ")")
                        .toList());
        probe = probe.withRows(probe.size().rows())
                .map(each -> each.with(
                                all, "FROM (" + each.sql() + ") SEMI JOIN (" + all.sql() + ") ON " + equal, false)
                        .doing("semi join"));
    }

    private Relation joined(Branch other, String action) {
        String selected = Column.select(result, column -> column.equals(join.mark()) ? JoinKind.MARKER : column.sql());
        List<Branch> branches = new ArrayList<>();
        for (Branch each : probe.branches()) {
            Relation right = buildsLeft
                    ? Relation.of(each, probe.columns(), probe.size())
                    : Relation.of(other, build.columns(), build.size());
            String sql = "SELECT %s FROM (%s) %s (%s) ON %s"
                    .formatted(
                            selected,
                            (buildsLeft ? other : each).sql(),
                            join.kind().sql(),
                            (join.kind().dependsOnOrder() ? right.ordered() : right)
                                    .only()
                                    .sql(),
                            join.condition().sql());
            branches.add(each.with(other, sql, false).doing(action));
        }
        long rows = Math.max(probe.size().rows(), build.size().rows());
        return new Relation(
                branches,
                result,
                join.kind().padsWithNulls(!buildsLeft) ? List.of() : probe.keys(),
                new Size(rows, rows * Column.width(result)),
                false);
    }
}
