package dev.jangada.api.internal;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.error.JobDefinitionException;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.stream.Stream;

/** Names a check in its refusal, and reads {@link SuppressCheck} from loaded classes. Thread-safe. */
public final class Checks {
    private Checks() {}

    /** Returns the exception with which a check refuses a job. */
    public static JobDefinitionException refusal(Check check, String problem) {
        return new JobDefinitionException(problem + ". If this is intended, annotate the method or the class with"
                + " @SuppressCheck(Check." + check + ")");
    }

    /** Returns the checks that a method suppresses, or that a class and its enclosing classes do. */
    public static List<Check> suppressedBy(AnnotatedElement element) {
        Class<?> outer = element instanceof Class<?> type ? type.getEnclosingClass() : null;
        return Stream.concat(
                        Stream.ofNullable(element.getAnnotation(SuppressCheck.class))
                                .flatMap(annotation -> Stream.of(annotation.value())),
                        outer == null ? Stream.empty() : suppressedBy(outer).stream())
                .toList();
    }
}
