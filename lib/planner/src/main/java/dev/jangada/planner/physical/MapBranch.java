package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.TextSearch;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.formats.TextFormat;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;

/**
 * One source of a step, with the transforms that map tasks apply to its records.
 *
 * @param source the source
 * @param inputNames the names of the inputs to read, or an empty list for the unnamed inputs
 * @param transforms the transforms, in order
 * @param function emits the pairs for the shuffle, or empty in a map-only step
 * @param isUnited whether the records pass a union, after which they have no partitions
 */
public record MapBranch(
        SourceKind source,
        List<String> inputNames,
        List<Transform> transforms,
        Optional<PairFlatMapFunction<Object, Object, Object>> function,
        boolean isUnited) {

    /** Copies the lists. */
    public MapBranch {
        inputNames = List.copyOf(inputNames);
        transforms = List.copyOf(transforms);
    }

    /** Creates a branch without a union. */
    public MapBranch(
            SourceKind source,
            List<String> inputNames,
            List<Transform> transforms,
            Optional<PairFlatMapFunction<Object, Object, Object>> function) {
        this(source, inputNames, transforms, function, false);
    }

    MapBranch united() {
        return new MapBranch(source, inputNames, transforms, function, true);
    }

    /** Returns whether this branch reads the input with the given name. An empty name stands for the unnamed inputs. */
    public boolean reads(String input) {
        return source.isInput() && (inputNames.isEmpty() ? input.isEmpty() : inputNames.contains(input));
    }

    /** Returns whether the source, a filter or a join may drop records. */
    boolean isFiltered() {
        return (source instanceof SourceKind.Files files && files.format().isFiltered())
                || transforms.stream()
                        .anyMatch(each ->
                                each instanceof Transform.Filter || each.id().equals(ValueJoin.BROADCAST_ID));
    }

    /**
     * Returns the substring filter that can be pushed down into the line reader. The result is empty if the first
     * transform is no such filter, lines are numbered, or the substring is empty or contains a newline.
     */
    public Optional<TextSearch> search() {
        boolean isText = source.equals(new SourceKind.Files(TextFormat.LINES));
        if (!isText || transforms.isEmpty() || !(transforms.get(0) instanceof Transform.Filter filter)) {
            return Optional.empty();
        }
        return (Object) filter.condition() instanceof TextSearch search
                        && EngineAccess.searchOf(search).length() > 0
                        && !EngineAccess.searchOf(search).contains((byte) '\n')
                ? Optional.of(search)
                : Optional.empty();
    }
}
