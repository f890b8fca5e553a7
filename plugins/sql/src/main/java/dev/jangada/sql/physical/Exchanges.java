package dev.jangada.sql.physical;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.staged.Size;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.logical.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Moves rows between tasks. Each move ends a fragment. Used for one query, by one thread. */
final class Exchanges {
    /** The columns that {@link #numbered} adds. A join can need one for each side. */
    static final Column POSITION = new Column("__position", SqlType.BIGINT);

    static final Column OTHER_POSITION = new Column("__other_position", SqlType.BIGINT);

    private static final int SAMPLES_PER_BUCKET = 200;
    private static final Column SORT_KEY = new Column("__key", SqlType.BLOB);

    private final Sizing sizing;
    private final List<Distributor.Measurement> measured;
    private final List<Fragment> fragments = new ArrayList<>();
    private final List<Distributor.Measurement> expected = new ArrayList<>();

    Exchanges(Sizing sizing, List<Distributor.Measurement> measured) {
        this.sizing = sizing;
        this.measured = measured;
    }

    /** Adds the last fragment. */
    Distributor.Schedule finish(Relation result) {
        fragments.add(
                new Fragment(result.only(), result.only().tasks(sizing), result.columns(), Fragment.Exchange.NONE));
        return new Distributor.Schedule(fragments, expected);
    }

    /** Runs each branch as a fragment, and returns the stored rows. */
    private Relation run(Relation input, Fragment.Exchange exchange) {
        List<Integer> stages = new ArrayList<>();
        Size size = Size.ZERO;
        int parts = 0;
        for (Branch branch : input.branches()) {
            int stage = fragments.size();
            Size share = new Size(
                    input.size().rows() / input.branches().size(),
                    input.size().bytes() / input.branches().size());
            fragments.add(new Fragment(branch, branch.tasks(sizing), input.columns(), exchange));
            expected.add(
                    stage < measured.size()
                            ? measured.get(stage)
                            : new Distributor.Measurement(share, branch.tasks(sizing)));
            stages.add(stage);
            size = size.plus(expected.get(stage).size());
            parts += expected.get(stage).parts();
        }
        boolean stays = exchange.equals(Fragment.Exchange.NONE);
        Channel channel = new Channel(
                "__stage" + stages.get(0),
                stages,
                exchange.buckets(),
                stays ? Channel.Share.PARTS : Channel.Share.BUCKETS,
                input.columns(),
                size.bytes(),
                exchange.equals(Fragment.Exchange.inTurn(exchange.buckets())) ? exchange.buckets() : 1);
        Branch read = Branch.of(
                "FROM " + channel.view(),
                List.of(),
                List.of(channel),
                stays ? parts : exchange.buckets(),
                stays && input.branches().stream().allMatch(Branch::ordered));
        return new Relation(List.of(read), input.columns(), stays ? input.keys() : List.of(), size, true);
    }

    /** Computes and measures rows. They keep their order and their partitioning. */
    Relation store(Relation input) {
        return input.isStored() ? input : run(input, Fragment.Exchange.NONE);
    }

    /** Returns a branch that has all rows in every task. */
    Branch broadcast(Relation input) {
        Branch stored = store(input).only();
        Channel part = stored.channels().get(0);
        Channel all = new Channel(
                part.view() + "_all",
                part.stages(),
                part.buckets(),
                Channel.Share.ALL,
                part.columns(),
                part.bytes(),
                1);
        return Branch.of(
                stored.sql().replace("FROM " + part.view(), "FROM " + all.view()),
                List.of(),
                List.of(all),
                Integer.MAX_VALUE,
                stored.ordered());
    }

    boolean isInOneTask(Relation input) {
        return input.branches().size() == 1 && input.only().tasks(sizing) == 1;
    }

    /** Brings all rows to one task, in their order. */
    Relation gather(Relation input) {
        return (isInOneTask(input) ? input : store(input)).map(Branch::inOneTask);
    }

    /** Like {@link #gather}, for an operator that needs all rows however many there are. */
    Relation gather(Relation input, String action, String what) {
        return gather(input)
                .map(branch -> isInOneTask(input) ? branch : branch.doing(action, what + " runs in one task."));
    }

    /** Partitions rows by exactly these keys, into enough buckets for them and for {@code otherBytes} more. */
    Relation hash(Relation input, List<Column> keys, long otherBytes) {
        Relation rows = input;
        // A second round follows only if the measured size is far above the estimate.
        while (!rows.isHashedBy(keys)
                || 2L * rows.only().maxTasks() < sizing.buckets(rows.size().bytes() + otherBytes)) {
            rows = run(
                            rows,
                            Fragment.Exchange.byHash(
                                    keys, sizing.buckets(rows.size().bytes() + otherBytes)))
                    .withKeys(keys.stream().map(Set::of).toList());
        }
        return rows;
    }

    /** Deals rows out to more tasks, if few have them and each row is compared with many others. */
    Relation spread(Relation input, long partners) {
        int tasks = input.tasks(sizing);
        // Generated rows have no estimate, so assume at least as many as their partners.
        if (sizing.tasksForPairs(Math.max(input.size().rows(), partners), partners) < 2 * tasks) {
            return input;
        }
        Relation rows = store(input.ordered());
        int wanted = sizing.tasksForPairs(rows.size().rows(), partners);
        return wanted < 2 * tasks ? rows : run(rows, Fragment.Exchange.inTurn(wanted));
    }

    /** Returns whether rows with equal keys are in the same task. */
    boolean isGrouped(Relation input, List<Column> keys) {
        return isInOneTask(input) || !input.keysAmong(keys).isEmpty();
    }

    /**
     * Brings rows with equal keys to the same task. If the order matters, the rows of a key keep the one that they
     * have, or get a repeatable one.
     */
    Relation group(Relation input, List<Column> keys, boolean needsOrder) {
        Relation rows = needsOrder && input.hasOrder() ? input.ordered() : input;
        if (keys.isEmpty() || isInOneTask(rows)) {
            rows = gather(rows);
        } else if (!isGrouped(rows, keys) && needsOrder && rows.hasOrder()) {
            return hash(numbered(rows, POSITION), keys, 0)
                    .select(rows.columns(), Map.of(), "ORDER BY " + POSITION.sql());
        } else if (!isGrouped(rows, keys)) {
            rows = hash(rows, keys, 0);
        }
        return needsOrder ? rows.ordered() : rows;
    }

    /** Adds the position of each row, with which a later operator can restore their order. */
    Relation numbered(Relation input, Column position) {
        Relation rows = input.branches().size() > 1 ? store(input.ordered()) : input.ordered();
        return rows.select(
                Branch.concat(rows.columns(), List.of(position)),
                Map.of(position, "(" + Fragment.TASK + " << 40) + row_number() OVER ()"),
                "");
    }

    /** Sorts all rows. A large input is stored, sampled, and partitioned by ranges. */
    Relation sort(Relation input, List<Plan.SortKey> keys) {
        Relation rows = isInOneTask(input) ? input : store(input);
        int buckets = sizing.buckets(rows.size().bytes());
        if (!rows.isStored() || buckets == 1) {
            return gather(rows).sorted(keys, "");
        }
        String key = Column.sortKey(list(keys, each -> each.column().sql() + ", " + literal(each.direction())));
        long every = Math.max(1, rows.size().rows() / ((long) buckets * SAMPLES_PER_BUCKET));
        // The sample depends only on the values, so each task and each attempt derives the same bounds from it.
        Branch sample = broadcast(rows.select(
                        List.of(SORT_KEY),
                        Map.of(SORT_KEY, key),
                        "WHERE hash(" + list(rows.columns(), Column::sql) + ") % " + every + " = 0")
                .withRows(rows.size().rows() / every)
                .map(each -> each.doing("sample")));
        String bounds =
                "SELECT hex(min(__key)) FROM (SELECT __key, ntile(" + buckets + ") OVER (ORDER BY __key) AS tile FROM ("
                        + sample.sql() + ")) WHERE tile > 1 GROUP BY tile ORDER BY tile";
        return run(
                        rows.map(each -> each.with(sample, each.sql(), false).doing("partition by range")),
                        new Fragment.Exchange(buckets, key, bounds))
                .sorted(keys, "");
    }
}
