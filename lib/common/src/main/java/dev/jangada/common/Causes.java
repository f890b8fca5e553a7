package dev.jangada.common;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Walks the causes of an exception. */
public final class Causes {
    /** Causes may form a cycle. */
    private static final int MAX_DEPTH = 100;

    private Causes() {}

    /** Returns the exception and its causes, outermost first. The stream is empty for null. */
    public static Stream<Throwable> of(@Nullable Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_DEPTH);
    }

    /** Returns the outermost exception of a type among an exception and its causes. */
    public static <T> Optional<T> find(@Nullable Throwable thrown, Class<T> type) {
        return of(thrown).filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns the innermost cause, which may be the exception itself. */
    public static Throwable root(Throwable thrown) {
        return of(thrown).reduce(thrown, (outer, inner) -> inner);
    }

    /** Returns the exception with which a future has failed. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
