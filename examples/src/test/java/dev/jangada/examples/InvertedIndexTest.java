package dev.jangada.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InvertedIndexTest {

    /** The engine currently delivers postings in order, but the job must not depend on that. */
    @Test
    void postingsAreSortedRegardlessOfArrivalOrder() {
        List<Posting> postings = List.of(
                new Posting(Utf8.of("b"), 1),
                new Posting(Utf8.of("a"), 10),
                new Posting(Utf8.of("a"), 9),
                new Posting(Utf8.of("b"), 1),
                new Posting(Utf8.of("B"), 3),
                new Posting(Utf8.of("a"), 10));
        RecordedPairs out = new RecordedPairs();

        InvertedIndex.list(Utf8.of("word"), postings::iterator, out);

        assertThat(out.pairs).containsExactly("word\tB:3,a:9,a:10,b:1");
    }

    /** Records emitted pairs as lines. */
    private static final class RecordedPairs implements Emitter<Utf8, Utf8> {

        private final List<String> pairs = new ArrayList<>();

        @Override
        public void emit(Utf8 key, Utf8 value) {
            pairs.add(key + "\t" + value);
        }

        @Override
        public void emit(Utf8 key, long value) {
            throw new IllegalArgumentException("the value is text");
        }

        @Override
        public void emit(Utf8 key, int value) {
            throw new IllegalArgumentException("the value is text");
        }

        @Override
        public void emit(String key, long value) {
            throw new IllegalArgumentException("the value is text");
        }

        @Override
        public void emit(long key, long value) {
            throw new IllegalArgumentException("key and value are text");
        }

        @Override
        public TaskContext context() {
            throw new IllegalStateException("a reduce of the index has no use for a place");
        }
    }
}
