package dev.jangada.testing;

import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The named data sets that a test provides to a job. */
record StoredObjects(Map<String, Map<?, ?>> dataSets) {
    /** Returns the objects that a source loads, sorted by key. */
    List<LocalShuffle.EncodedPair> of(SourceKind.Stored source) {
        Map<?, ?> given = dataSets.get(source.name());
        if (given == null) {
            throw new LocalRunException(
                    "the job loads the data set '" + source.name() + "': provide it with data(name, objects)");
        }
        Type<Object> keyType = source.types().keyType().orElseThrow();
        SortedMap<Utf8, LocalShuffle.EncodedPair> objects = new TreeMap<>();
        try {
            given.forEach((key, value) -> objects.put(
                    Encoding.encode(keyType, key), MaterializedResults.encode(source.types(), new Pair(key, value))));
        } catch (ClassCastException e) {
            throw new LocalRunException(
                    "the job loads '" + source.name() + "' as " + keyType.name() + " and "
                            + source.types().valueType().name() + ": provide objects of these types",
                    e);
        }
        for (Utf8 key : source.keys().orElseGet(TreeSet::new)) {
            if (!objects.containsKey(key)) {
                throw new LocalRunException("the data set '" + source.name() + "' has no key '"
                        + SchemaCodec.of(keyType).render(key) + "'");
            }
        }
        source.keys().ifPresent(objects.keySet()::retainAll);
        return new ArrayList<>(objects.values());
    }
}
