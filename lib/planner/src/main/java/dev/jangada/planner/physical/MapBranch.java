package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.TextSearch;
import dev.jangada.formats.TextFormat;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;

/**
 * Describes what a map task does with the records of one source.
 *
 * @param source what they are
 * @param inputNames the names of the inputs that are read; empty for those that have none
 * @param transforms what the records pass, in order
 * @param function makes pairs of them for the shuffle; absent in a map-only job
 */
public record MapBranch(
        SourceKind source,
        List<String> inputNames,
        List<Transform> transforms,
        Optional<PairFlatMapFunction<Object, Object, Object>> function) {

    /** Copies the lists. */
    public MapBranch {
        inputNames = List.copyOf(inputNames);
        transforms = List.copyOf(transforms);
    }

    /** Whether an input of a name, or with an empty one for those that have none, is read here. */
    public boolean reads(String input) {
        return source.isInput() && (inputNames.isEmpty() ? input.isEmpty() : inputNames.contains(input));
    }

    /**
     * What a line must contain to get past the first step, so that a reader may pass over all others. Absent when line numbers
     * are wanted, or no line can contain it.
     */
    public Optional<TextSearch> search() {
        boolean isText = source.equals(new SourceKind.Files(TextFormat.LINES));
        if (!isText || transforms.isEmpty() || !(transforms.get(0) instanceof Transform.Filter filter)) {
            return Optional.empty();
        }
        return (Object) filter.condition() instanceof TextSearch search
                        && search.length() > 0
                        && !search.has((byte) '\n')
                ? Optional.of(search)
                : Optional.empty();
    }
}
