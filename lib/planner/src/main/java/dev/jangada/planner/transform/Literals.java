package dev.jangada.planner.transform;

import dev.jangada.api.function.Collector;
import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import java.util.List;

/** Emits the records that a job definition passed to {@code of}. Immutable. */
public record Literals(List<Object> records, LazyType type) implements Transform.Parameterized {
    @Override
    public void map(Object task, Collector<Object> out) {
        records.forEach(out::emit);
    }

    @Override
    public String parameters() {
        ByteSink encoded = new ByteSink(64);
        long hash = 0;
        try {
            for (Object record : records) {
                encoded.clear();
                type.type().encode(record, encoded);
                hash = 31 * hash + KeyBytes.hash(encoded.bytes(), 0, encoded.length());
            }
        } catch (RuntimeException notEncodable) {
            hash = 0; // The records need an encoding only if the job shuffles or writes them.
        }
        return records.size() + " " + hash;
    }
}
