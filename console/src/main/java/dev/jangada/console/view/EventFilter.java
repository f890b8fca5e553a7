package dev.jangada.console.view;

import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.protocol.v1.ListEventsRequest;
import java.util.List;
import java.util.Locale;

/** Chooses events by their kind, their subject and the words of a search. Immutable. */
final class EventFilter {
    private static final int MAX_WORDS = 8;

    private final String kind;
    private final String subject;
    private final List<String> words;

    EventFilter(ListEventsRequest request) {
        kind = request.getKind();
        subject = request.getSubject();
        String search = request.getSearch().strip().toLowerCase(Locale.ROOT);
        words = search.isEmpty() ? List.of() : List.of(search.split("\\s+", MAX_WORDS));
    }

    boolean acceptsAll() {
        return kind.isEmpty() && subject.isEmpty() && words.isEmpty();
    }

    boolean accepts(ClusterEvent event) {
        return (kind.isEmpty() || kind.equalsIgnoreCase(event.kind().name()))
                && (subject.isEmpty() || ("/" + event.subject() + "/").contains("/" + subject + "/"))
                && (words.isEmpty() || words.stream().allMatch(searchedText(event)::contains));
    }

    /** The sentence of an event is not searched, because a match would reveal the errors of other users' jobs. */
    private static String searchedText(ClusterEvent event) {
        String job = event instanceof ClusterEvent.OfJob it ? it.name() + " " + it.submitter() : "";
        return String.join(" ", event.kind().name(), event.subject(), job).toLowerCase(Locale.ROOT);
    }
}
