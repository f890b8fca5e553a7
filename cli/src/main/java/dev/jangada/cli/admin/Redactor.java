package dev.jangada.cli.admin;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.JobInfo;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Removes possible secrets from the responses and logs in a support archive.
 *
 * <p>Text that may come from user code or data is removed entirely, because secrets cannot be recognized in it.
 * Such text is in known fields. A sentence that quotes one of them is cut where the quotation begins. In other text,
 * the values of job arguments and anything that resembles a password are replaced.
 */
final class Redactor {
    private static final String REDACTED = "(redacted)";
    private static final Set<String> FIELDS = Set.of("value", "failure_log_tail", "exception_message", "record_text");

    /** The fields with the error of a task or the place of its record, which sentences may quote. */
    private static final Set<String> QUOTED_FIELDS = Set.of("error", "where", "task_error", "failure_record");

    /** A quotation may be truncated, so it is recognized by this many of its first characters. */
    private static final int QUOTATION_START = 24;

    /** Shorter argument values would match too much unrelated text. */
    private static final int MIN_SECRET_LENGTH = 6;

    /** Patterns for sensitive text. The first group of each match is kept, and the rest is replaced. */
    private static final List<Pattern> SENSITIVE_PATTERNS = List.of(
            Pattern.compile("(?s)((?:Exception|Error)\\b|\\berror=).+"),
            Pattern.compile("(?s)(key )[\"'].+"),
            Pattern.compile("(://)[^/@\\s]+(?=@)"),
            Pattern.compile("(?i)((?:password|passwd|secret|token|signature|credential|key)\\w*=)[^\\s&;,]+"));

    /** Matches the first line of a log entry, or a stack frame. Other lines may continue a message from user code. */
    private static final Pattern OWN_LINE =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT.* level=.*|\\{\"time\".*|\tat [\\w.$/@<>]+\\(.*\\)");

    private final List<String> secrets;

    private final Set<String> quotations = new HashSet<>();

    /** Prepares to redact {@code responses}, and logs that mention the same jobs. */
    Redactor(List<JobInfo> jobs, Collection<? extends Message> responses) {
        jobs.forEach(this::addQuotations);
        responses.forEach(this::addQuotations);
        secrets = jobs.stream()
                .flatMap(job -> job.getArgumentsList().stream())
                .map(Argument::getValue)
                .filter(value -> value.length() >= MIN_SECRET_LENGTH)
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    private void addQuotations(Message message) {
        message.getAllFields().forEach((field, value) -> {
            for (Object each : value instanceof List<?> list ? list : List.of(value)) {
                if (each instanceof Message nested) {
                    addQuotations(nested);
                } else if (each instanceof String text && QUOTED_FIELDS.contains(field.getName())) {
                    // A sentence may drop the final period of an error.
                    String start = text.substring(0, Math.min(text.length(), QUOTATION_START))
                            .replaceFirst("\\.$", "");
                    if (!start.isBlank()) {
                        quotations.add(start);
                    }
                }
            }
        });
    }

    private static boolean isSensitive(FieldDescriptor field) {
        return FIELDS.contains(field.getName()) || QUOTED_FIELDS.contains(field.getName());
    }

    Message of(Message message) {
        Message.Builder clean = message.toBuilder();
        message.getAllFields()
                .forEach((field, value) -> clean.setField(
                        field, value instanceof String && isSensitive(field) ? REDACTED : ofValue(value)));
        return clean.build();
    }

    private Object ofValue(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(this::ofValue).toList();
        } else if (value instanceof Message message) {
            return of(message);
        }
        return value instanceof String text ? ofText(text) : value;
    }

    String ofLog(String log) {
        return log.lines()
                .map(line -> !OWN_LINE.matcher(line).matches() ? REDACTED : line.startsWith("\t") ? line : ofText(line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private String ofText(String text) {
        String clean = quotations.stream().mapToInt(text::indexOf).filter(at -> at >= 0).min().stream()
                .mapToObj(at -> text.substring(0, at) + REDACTED)
                .findFirst()
                .orElse(text);
        for (Pattern form : SENSITIVE_PATTERNS) {
            clean = form.matcher(clean).replaceAll("$1 " + REDACTED);
        }
        for (String secret : secrets) {
            clean = clean.replace(secret, REDACTED);
        }
        return clean;
    }
}
