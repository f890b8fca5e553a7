package dev.jangada.master.codec;

import dev.jangada.core.StepId;
import dev.jangada.core.command.ReduceSizing;
import dev.jangada.core.command.ShuffleSize;
import dev.jangada.core.value.ReduceLayout;
import dev.jangada.core.value.ShuffleState;
import dev.jangada.protocol.v1.MeasuredSize;
import dev.jangada.protocol.v1.ReduceSlice;
import dev.jangada.protocol.v1.SavedShuffle;
import dev.jangada.protocol.v1.SizingPlan;
import java.util.Optional;
import java.util.TreeMap;

/** Converts measured sizes and the layout of reduce tasks to and from protobuf. */
public final class SizingCodec {

    private SizingCodec() {}

    static SizingPlan encode(ReduceSizing sizing) {
        return SizingPlan.newBuilder()
                .setParallelism(sizing.parallelism())
                .addAllMerged(sizing.merged().stream().map(StepId::value).toList())
                .setProbeOutputs(sizing.probeOutputs())
                .build();
    }

    static ReduceSizing decode(SizingPlan sizing) throws MalformedMessageException {
        return new ReduceSizing(
                sizing.getParallelism(), StepCodec.ids(sizing.getMergedList()), sizing.getProbeOutputs());
    }

    /** Returns empty for an empty size, which is not written. */
    static Optional<MeasuredSize> encode(ShuffleSize size) {
        return size.equals(ShuffleSize.NONE)
                ? Optional.empty()
                : Optional.of(MeasuredSize.newBuilder()
                        .setBytes(size.bytes())
                        .putAllHotPartitions(size.hotPartitions())
                        .build());
    }

    static ShuffleSize decode(MeasuredSize size) {
        return new ShuffleSize(size.getBytes(), new TreeMap<>(size.getHotPartitionsMap()));
    }

    /** Returns empty for the initial state, which is not written. */
    static Optional<SavedShuffle> encode(ShuffleState shuffle) {
        SavedShuffle.Builder saved = SavedShuffle.newBuilder();
        encode(shuffle.mapOutputs()).ifPresent(saved::setMapOutputs);
        encode(shuffle.result()).ifPresent(saved::setResult);
        shuffle.layout()
                .ifPresent(layout -> saved.setPartitions(layout.partitions())
                        .setRanges(layout.ranges())
                        .putAllSplits(layout.splits()));
        return shuffle.equals(ShuffleState.NONE) ? Optional.empty() : Optional.of(saved.build());
    }

    static ShuffleState decode(SavedShuffle saved) {
        return new ShuffleState(
                decode(saved.getMapOutputs()),
                decode(saved.getResult()),
                saved.getRanges() == 0
                        ? Optional.empty()
                        : Optional.of(new ReduceLayout(
                                saved.getPartitions(), saved.getRanges(), new TreeMap<>(saved.getSplitsMap()))));
    }

    public static ReduceSlice encode(ReduceLayout.Slice slice) {
        return ReduceSlice.newBuilder()
                .setFirstPartition(slice.firstPartition())
                .setPartitions(slice.partitions())
                .setPiece(slice.piece())
                .setPieces(slice.pieces())
                .build();
    }
}
