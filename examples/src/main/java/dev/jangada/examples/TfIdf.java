package dev.jangada.examples;

import dev.jangada.api.Broadcast;
import dev.jangada.api.DataSet;
import dev.jangada.api.Document;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Says how much each word tells about each document that has it: lines of word, document and weight. The weight is how often the word
 * occurs in the document, times ln(documents / documents with the word), so a word that all have weighs nothing (Spärck Jones, 1972).
 * Each file is a document; words are those of {@link WordCount}.
 *
 * <p>The documents of one word are held in memory. The last digit of a logarithm may be another one on another kind of processor.
 */
public final class TfIdf implements JobDefinition {

    record Times(long count, Utf8 document) {}

    record Weight(Utf8 document, double weight) {}

    @Override
    public void define(JobBuilder job) {
        DataSet<Document> documents = job.readDocuments();
        Broadcast<Long> all = documents.map(document -> 1L).fold(0L, Long::sum);
        documents
                .map(Type.TEXT, Type.record(Times.class), TfIdf::count)
                .flatMapGroups((word, times) -> weights(times, all.get()))
                .writeText();
    }

    /** A document is at hand as a whole, so counting its words takes no shuffle. */
    private static void count(Document document, Emitter<Utf8, Times> out) {
        Map<Utf8, Long> counts = new HashMap<>();
        for (Utf8 word : document.content().words()) {
            counts.merge(word, 1L, Long::sum);
        }
        Utf8 name = Utf8.of(document.name());
        counts.forEach((word, count) -> out.emit(word, new Times(count, name)));
    }

    private static List<Weight> weights(Iterable<Times> times, double documents) {
        List<Times> each = new ArrayList<>();
        times.forEach(each::add);
        each.sort(Comparator.comparing(Times::document));
        double rarity = Math.log(documents / each.size());
        return each.stream()
                .map(in -> new Weight(in.document(), in.count() * rarity))
                .toList();
    }
}
