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
        JobDefinitionException refusal = new JobDefinitionException(problem
                + ". If this is intended, annotate the method or the class with @SuppressCheck(Check." + check + ")");
        refusal.addSuppressed(new Mark(check));
        return refusal;
    }

    /** Returns whether an exception is a {@link #refusal}. It is about the job's code, and not about one record. */
    public static boolean isRefusal(Throwable thrown) {
        return Stream.of(thrown.getSuppressed()).anyMatch(Mark.class::isInstance);
    }

    /** Tells a refusal from the other exceptions of its class, which is final. */
    private static final class Mark extends Exception {
        private static final long serialVersionUID = 1;

        Mark(Check check) {
            super(check.name(), null, false, false);
        }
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
