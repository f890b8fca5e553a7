package dev.jangada.engine.programs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The list functions that the model is written in. Each calls its function exactly once for each element. */
final class Rows {
    private Rows() {}

    static <T, R> List<R> each(List<T> all, Function<T, R> function) {
        return flat(all, element -> List.of(function.apply(element)));
    }

    static <T> List<T> where(List<T> all, Predicate<T> condition) {
        return flat(all, element -> condition.test(element) ? List.of(element) : List.of());
    }

    static <T, R> List<R> flat(List<T> all, Function<T, List<R>> function) {
        List<R> results = new ArrayList<>();
        all.forEach(element -> results.addAll(function.apply(element)));
        return results;
    }

    /** Removes the locations. */
    static List<Row> grouped(List<Row> rows) {
        return each(rows, row -> Row.grouped(row.word(), row.number()));
    }

    /** Sorts by an order, and keeps equal elements in their order. */
    static <T> List<T> sorted(List<T> all, ToLongFunction<T> order) {
        List<Map.Entry<Long, T>> ranked = each(all, element -> Map.entry(order.applyAsLong(element), element));
        ranked.sort(Map.Entry.comparingByKey());
        return each(ranked, Map.Entry::getValue);
    }

    /** Keeps the greatest rows by an order. Ties go to the smaller word and number. */
    static List<Row> top(int count, List<Row> rows, ToLongFunction<Row> order) {
        List<Row> ascending = new ArrayList<>(rows);
        ascending.sort(Comparator.comparing(Row::word).thenComparingLong(Row::number));
        return sorted(ascending, row -> -order.applyAsLong(row)).subList(0, Math.min(count, rows.size()));
    }

    static List<Long> topNumbers(int count, List<Long> numbers, ToLongFunction<Long> order) {
        List<Row> rows = each(numbers, number -> Row.grouped("", number));
        return each(top(count, rows, row -> order.applyAsLong(row.number())), Row::number);
    }

    /** Replaces the numbers of each word by the result of a function, which receives them in order. */
    static List<Row> byKey(List<Row> rows, BiFunction<String, List<Long>, List<Long>> function) {
        List<String> words = rows.stream().map(Row::word).distinct().toList();
        return flat(
                words, word -> each(function.apply(word, numbers(rows, word)), number -> Row.grouped(word, number)));
    }

    /** Calls a function for each word that occurs in either list, and passes the word's numbers from both lists. */
    static List<Row> joined(List<List<Row>> both, BiFunction<List<Long>, List<Long>, List<Long>> function) {
        return byKey(
                flat(both, rows -> rows),
                (word, all) -> function.apply(numbers(both.get(0), word), numbers(both.get(1), word)));
    }

    static List<Long> numbers(List<Row> rows, String word) {
        return each(where(rows, row -> row.word().equals(word)), Row::number);
    }

    static long sum(Iterable<Long> numbers) {
        long sum = 0;
        for (long number : numbers) {
            sum += number;
        }
        return sum;
    }

    /** Returns a number that depends on the order of the numbers. */
    static long digest(Iterable<Long> numbers) {
        long digest = 0;
        for (long number : numbers) {
            digest = (31 * digest + number) % 1_000_003;
        }
        return digest;
    }
}
