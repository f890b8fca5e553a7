package dev.jangada.master.privacy;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.JobGraphResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JournalFact;
import dev.jangada.protocol.v1.ListAttemptsResponse;
import dev.jangada.protocol.v1.ListStepsResponse;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.StepResponse;
import dev.jangada.security.Identity;
import dev.jangada.security.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Removes from a response what its caller may not see. A part that describes another user's job keeps its numbers and
 * its {@link PublicText}. The calls that return only private data, such as logs, refuse other users instead.
 */
public final class Redaction {
    /** Stands for an error or a record in a fact, so that a sentence about the fact says why it is missing. */
    static final String WITHHELD = "(shown only to the job's submitter and to operators)";

    /** The fields that get {@link #WITHHELD}. Other private fields become empty. */
    private static final Set<String> QUOTED =
            Set.of("error", "message", "where", "description", "change", "example", "rollback_cause");

    private final Identity caller;
    private final Function<String, Optional<String>> submitters;
    private final String requestedJob;

    /**
     * Creates the filter of one call.
     *
     * @param submitters finds the submitter of a job by its id, or by that of a step
     * @param requestedJob the job that the request names, or an empty string
     */
    public Redaction(Identity caller, Function<String, Optional<String>> submitters, String requestedJob) {
        this.caller = caller;
        this.submitters = submitters;
        this.requestedJob = requestedJob;
    }

    /** Returns what the caller may see of a message. */
    public Message of(Message message) {
        if (caller.role() == Role.OPERATE) {
            return message;
        }
        return switch (message) {
            case JobInfo job -> unlessOwn(caller.owns(job.getSubmitter()), job);
            case ExplainJobResponse it ->
                caller.owns(it.getJob().getSubmitter())
                        ? it
                        : publicPart(it.toBuilder().clearComparison().build());
            case ListAttemptsResponse _, JobGraphResponse _, ListStepsResponse _, StepResponse _ ->
                unlessOwn(owns(requestedJob), message);
            case EventInfo event -> unlessOwn(maySee(event), event);
            case Problem problem -> unlessOwn(ownsSubject(problem.getSubject()), problem);
            default -> withParts(message, this::of).build();
        };
    }

    private boolean owns(String job) {
        return submitters.apply(job).filter(caller::owns).isPresent();
    }

    private boolean ownsSubject(String subject) {
        return subject.startsWith("job/") && owns(subject.substring("job/".length()));
    }

    private boolean maySee(EventInfo event) {
        JournalFact fact = event.getFact();
        if (fact.hasOfJob()) {
            return caller.owns(fact.getOfJob().getSubmitter());
        } else if (fact.getObserved().hasProblemBegan()) {
            return ownsSubject(event.getSubject()) || !PublicSentences.mayQuoteJob(event.getKind(), event.getSubject());
        }
        return !fact.getObserved().hasCallsRefused(); // Its example is the error of any user's call.
    }

    private static Message unlessOwn(boolean isOwn, Message message) {
        return isOwn ? message : publicPart(message);
    }

    private static Message publicPart(Message message) {
        if (message instanceof Problem problem) {
            return PublicSentences.mayQuoteJob(problem.getKind(), problem.getSubject())
                    ? PublicSentences.of(problem)
                    : problem;
        }
        Message.Builder shown = withParts(message, Redaction::publicPart);
        message.getAllFields().forEach((field, value) -> {
            if (field.getName().equals("counters")) {
                shown.setField(
                        field,
                        ((List<?>) value)
                                .stream()
                                        .filter(entry ->
                                                PublicText.hasCounter((String) ((MapEntry<?, ?>) entry).getKey()))
                                        .toList());
            } else if (isText(field) && !PublicText.has(field)) {
                shown.clearField(field);
                if (QUOTED.contains(field.getName())) {
                    shown.setField(field, WITHHELD);
                }
            }
        });
        if (shown instanceof JobInfo.Builder job) {
            job.clearArguments().clearFailureException();
        }
        PublicSentences.addTo(shown);
        return shown.build();
    }

    private static boolean isText(FieldDescriptor field) {
        return field.isMapField()
                || field.getJavaType() == FieldDescriptor.JavaType.STRING
                || field.getJavaType() == FieldDescriptor.JavaType.BYTE_STRING;
    }

    /** Returns a copy in which each nested message is replaced. */
    private static Message.Builder withParts(Message message, UnaryOperator<Message> replacement) {
        Message.Builder copy = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (value instanceof Message part) {
                copy.setField(field, replacement.apply(part));
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField()) {
                copy.setField(
                        field,
                        ((List<?>) value)
                                .stream()
                                        .map(part -> replacement.apply((Message) part))
                                        .toList());
            }
        });
        return copy;
    }
}
