package dev.jangada.engine.column;

import dev.jangada.common.type.Selection;
import dev.jangada.engine.collect.AggregatingCollector;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.aggregate.GroupStates;

/**
 * Keeps the best rows of each group. It compares the first sort key of a row with the worst that its group holds. Only
 * the <i>candidates</i>, which this does not rule out, get their other columns and a record.
 */
final class TopSink implements ColumnSink {
    private final AggregatingCollector collector;
    private final PairEmitter emitter;
    private final GroupFinder groups;
    private final GroupStates.Ranking ranking;
    private final Ranks ranks;
    private final RecordSink records;
    private final CurrentRow current;

    /** For each candidate and then for the end, the beaten rows since the last one, and the size of their keys. */
    private int[] beaten = {};

    private long[] beatenBytes = {};

    TopSink(
            Ranks ranks,
            GroupFinder groups,
            AggregatingCollector collector,
            PairEmitter emitter,
            RecordSink records,
            CurrentRow current) {
        this.collector = collector;
        this.emitter = emitter;
        this.groups = groups;
        this.ranking = collector.states().ranking().orElseThrow();
        this.ranks = ranks;
        this.records = records;
        this.current = current;
    }

    @Override
    public void accept(Selection selection) throws Exception {
        if (collector.isBypassing()) {
            records.accept(selection);
            return;
        }
        keepCandidates(selection);
        selection.require(records.columns());
        int version = collector.version();
        for (int i = 0; i < selection.size(); i++) {
            addBeaten(i);
            records.passer().pass(selection, i, i + 1);
            if (collector.version() != version) {
                selection.stop(); // If the table was emptied, the next rows are no longer beaten.
                return;
            }
        }
        addBeaten(selection.size());
    }

    private void addBeaten(int candidate) {
        if (beaten[candidate] > 0) {
            collector.addBeaten(beaten[candidate]);
            current.run(() -> emitter.countAggregated(beaten[candidate], beatenBytes[candidate]));
        }
    }

    private void keepCandidates(Selection selection) {
        if (beaten.length <= selection.size()) {
            beaten = new int[selection.rows().length + 1];
            beatenBytes = new long[beaten.length];
        }
        long[] all = ranks.of(selection, ranking.rankMask());
        groups.start(selection);
        int candidates = 0;
        int rows = 0;
        long bytes = 0;
        for (int from = 0, count; from < selection.size(); from += count) {
            count = groups.addKeys(selection, from, Math.min(GroupStates.BATCH, selection.size() - from), false);
            int[] found = collector.groups(false);
            for (int i = 0; i < count; i++) {
                if (found[i] >= 0 && all[from + i] < collector.threshold(ranking, found[i])) {
                    rows++;
                    bytes += groups.lengths[i];
                } else {
                    beaten[candidates] = rows;
                    beatenBytes[candidates++] = bytes;
                    rows = 0;
                    bytes = 0;
                }
            }
            collector.discardRows();
        }
        beaten[candidates] = rows;
        beatenBytes[candidates] = bytes;
        for (int i = 0, index = -1; i < candidates; i++) {
            index += beaten[i] + 1;
            selection.rows()[i] = selection.rows()[index];
        }
        selection.keep(candidates);
    }
}
