package dev.jangada.core.lifecycle;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.util.LinkedHashMap;

/** Generates the documentation page that lists every state and transition, with a diagram for each lifecycle. */
final class StatesPage {
    private StatesPage() {}

    /** Returns the page as Markdown. */
    static String markdown() {
        StringBuilder page = new StringBuilder("# Lifecycle states\n\n");
        page.append("This page lists the states of jobs, steps, tasks, attempts and workers. It is generated from ");
        page.append("`Transitions.java` by\n`tests/run StatesPageTest -Dstates.update=true`.\n");
        for (Transitions<?> table : Transitions.all()) {
            append(page, table);
        }
        return page.toString();
    }

    private static <S extends Enum<S> & DocumentedState> void append(StringBuilder page, Transitions<S> table) {
        page.append("\n## ").append(table.entity()).append("\n\n| State | Description |\n|---|---|\n");
        for (S state : table.states()) {
            page.append("| ").append(state).append(table.initial().contains(state) ? " (initial)" : "");
            page.append(state.isEnded() ? " (final)" : "");
            page.append(" | ").append(state.description()).append(" |\n");
        }
        page.append("\n| From | To | When |\n|---|---|---|\n");
        table.edges().stream()
                .collect(groupingBy(
                        edge -> edge.to() + " | " + edge.trigger(),
                        LinkedHashMap::new,
                        mapping(edge -> edge.from().name(), joining(", "))))
                .forEach((rest, from) -> page.append("| " + from + " | " + rest + " |\n"));
        page.append("\n```mermaid\nstateDiagram-v2\n");
        for (S state : table.initial()) {
            page.append("    [*] --> ").append(state).append('\n');
        }
        for (Transitions.Edge<S> edge : table.edges()) {
            page.append("    ")
                    .append(edge.from())
                    .append(" --> ")
                    .append(edge.to())
                    .append('\n');
        }
        for (S state : table.states()) {
            page.append(state.isEnded() ? "    " + state + " --> [*]\n" : "");
        }
        page.append("```\n");
    }
}
