package dev.jangada.planner.aggregate;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Description.Component;
import dev.jangada.api.type.RecordType;
import dev.jangada.usercode.loader.Signatures;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the names of the components of an aggregate's result with what they get. Aggregates fill them by position.
 */
final class ComponentNames {
    private ComponentNames() {}

    /**
     * Rejects a component whose name fits another aggregate better than its own, if that one fits its component no
     * better.
     */
    static void rejectSwapped(List<AggregateColumn> columns, List<Component> components) {
        for (int i = 0; i < columns.size(); i++) {
            for (int k = 0; k < i; k++) {
                String first = components.get(k).name();
                String second = components.get(i).name();
                int gainOfFirst = fit(first, columns.get(i)) - fit(first, columns.get(k));
                int gainOfSecond = fit(second, columns.get(k)) - fit(second, columns.get(i));
                int gainOfOne = fit(second, columns.get(k)) - fit(first, columns.get(k));
                int gainOfOther = fit(first, columns.get(i)) - fit(second, columns.get(i));
                if (IntStream.of(gainOfFirst, gainOfSecond, gainOfOne, gainOfOther)
                                .allMatch(gain -> gain >= 0)
                        && gainOfFirst + gainOfSecond > 0) {
                    throw new JobDefinitionException(
                            "the component " + first + " would get the " + describe(columns.get(k))
                                    + ", and " + second + " the " + describe(columns.get(i))
                                    + ": list the aggregates in the order of the components, or rename the components");
                }
            }
        }
    }

    private static String describe(AggregateColumn column) {
        return column.kind()
                + Signatures.methodName(column.value())
                        .map(name -> " of " + name)
                        .orElse("");
    }

    /** Returns how many of the function and the argument of an aggregate a name mentions. */
    private static int fit(String component, AggregateColumn column) {
        List<String> words = words(component);
        String kind = switch (column.kind()) {
            case COUNT -> "count|cnt|n|num" + (words.equals(List.of("total")) ? "|total" : "");
            case COUNT_DISTINCT -> "count|cnt|n|num|distinct|unique" + (words.equals(List.of("total")) ? "|total" : "");
            case SUM -> "sum|total";
            case AVERAGE -> "avg|average|mean";
            case MIN -> "min|minimum|lowest|smallest|earliest";
            case MAX -> "max|maximum|highest|largest|latest";
            case FIRST, TOP, REDUCE, USER_DEFINED -> "-";
        };
        // A total may also be a count.
        boolean namesKind = words.stream().anyMatch(word -> word.matches(kind));
        boolean namesArgument = Signatures.methodName(column.value())
                .filter(name -> words.containsAll(words(name)))
                .isPresent();
        return (namesKind ? 1 : 0) + (namesArgument ? 1 : 0);
    }

    private static List<String> words(String name) {
        return List.of(String.join("_", name.split("(?<=[a-z0-9])(?=[A-Z])", -1))
                .toLowerCase(Locale.ROOT)
                .split("_", -1));
    }

    /**
     * Returns whether one name is a part of the other, as {@code flag} is of {@code returnFlag}. One letter does not
     * count.
     */
    private static boolean areSimilar(String one, String other) {
        String first = one.toLowerCase(Locale.ROOT);
        String second = other.toLowerCase(Locale.ROOT);
        return Math.min(first.length(), second.length()) > 1 && (first.contains(second) || second.contains(first));
    }

    /**
     * Returns the part of the key for each of the first components: the one with its name, or else the one in its
     * place.
     *
     * @throws JobDefinitionException if a part would be used twice, or two parts without a namesake could be exchanged
     */
    static int[] sources(Component[] parts, Component[] components, RecordType<?> result) {
        List<String> names = Stream.of(parts).map(Component::name).toList();
        int[] sources = new int[parts.length];
        Set<Object> unnamed = new HashSet<>();
        boolean isAmbiguous = false;
        for (int i = 0; i < parts.length; i++) {
            int named = names.indexOf(components[i].name());
            sources[i] = named < 0 ? i : named;
            isAmbiguous |=
                    named < 0 && !areSimilar(components[i].name(), names.get(i)) && !unnamed.add(typeOf(components[i]));
        }
        if (isAmbiguous || IntStream.of(sources).distinct().count() < parts.length) {
            throw new JobDefinitionException("the first components of " + result.name()
                    + " do not match those of the key: name them " + String.join(", ", names));
        }
        return sources;
    }

    /** Returns the classes of a component and of its parts. They are equal for a {@code long} and a {@code Long}. */
    static List<Object> typeOf(Component component) {
        return typeOf(component.description());
    }

    private static List<Object> typeOf(Description values) {
        return List.of(
                values.boxed(),
                values.parts().stream().map(ComponentNames::typeOf).toList());
    }
}
