package dev.jangada.master.view;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.jangada.core.cluster.DateOffsets;
import java.util.Map;
import java.util.Set;

/**
 * Converts the log times in a response to dates, just before it is sent. Views therefore copy times from the state, and
 * compute durations in log time. Stateless.
 */
public final class ResponseDates {

    private static final Set<String> SPAN = Set.of("started_at_millis", "ended_at_millis");

    /** The fields that views fill with log times, by message type. */
    static final Map<String, Set<String>> FIELDS = Map.ofEntries(
            Map.entry("ResponseHeader", Set.of("as_of_millis")),
            Map.entry("JobInfo", Set.of("submitted_at_millis", "started_at_millis", "finished_at_millis")),
            Map.entry("SuspensionInfo", Set.of("since_millis", "held_until_millis")),
            Map.entry("AttemptInfo", Set.of("assigned_at_millis", "started_at_millis", "ended_at_millis")),
            Map.entry("HistoryEntry", Set.of("at_millis")),
            Map.entry("ListAttemptsResponse", Set.of("at_millis")),
            Map.entry("AttemptRow", SPAN),
            Map.entry("AttemptSpan", SPAN),
            Map.entry("StepTime", SPAN),
            Map.entry("StepSummary", SPAN),
            Map.entry("WorkerInfo", Set.of("since_millis")),
            Map.entry("FailoverInfo", Set.of("at_millis")),
            Map.entry("EventInfo", Set.of("at_millis")));

    private ResponseDates() {}

    /** Returns {@code response} with dates instead of log times. Call it exactly once for each response. */
    @SuppressWarnings("unchecked") // A message's builder builds a message of the same class.
    public static <T> T of(T response, DateOffsets dates) {
        return response instanceof Message message && !dates.equals(DateOffsets.NONE)
                ? (T) convert(message, dates)
                : response;
    }

    private static Message convert(Message message, DateOffsets dates) {
        Set<String> times = FIELDS.getOrDefault(message.getDescriptorForType().getName(), Set.of());
        Message.Builder copy = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (times.contains(field.getName())) {
                copy.setField(field, dates.date((Long) value));
            } else if (value instanceof Message inner) {
                copy.setField(field, convert(inner, dates));
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField()) {
                for (int i = 0; i < message.getRepeatedFieldCount(field); i++) {
                    copy.setRepeatedField(field, i, convert((Message) message.getRepeatedField(field, i), dates));
                }
            }
        });
        return copy.build();
    }
}
