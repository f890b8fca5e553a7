package dev.jangada.api.text;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;

/**
 * Matches a regular expression in a new thread with a large stack. Java's matcher recurses for each repetition of a
 * group, so a long text overflows an ordinary stack. Only the part of the stack that is used takes memory, and only
 * until the thread ends.
 */
final class LargeStackMatcher {
    private static final long STACK_BYTES = 128L << 20;

    private LargeStackMatcher() {}

    static boolean find(Pattern pattern, CharSequence text) {
        CompletableFuture<Boolean> found = new CompletableFuture<>();
        Thread thread = new Thread(
                null,
                () -> {
                    try {
                        found.complete(pattern.matcher(new InterruptibleText(text, 0, text.length()))
                                .find());
                    } catch (RuntimeException | StackOverflowError e) {
                        found.completeExceptionally(e);
                    }
                },
                "deep-match",
                STACK_BYTES);
        thread.setDaemon(true);
        try {
            thread.start();
            return found.get();
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a long text was matched", e);
        } catch (ExecutionException | OutOfMemoryError e) { // The error means that the thread could not start.
            throw new JobDefinitionException(
                    "the pattern '" + PrintableText.ofLine(pattern.pattern()) + "' exhausts the stack on a text of "
                            + text.length()
                            + " characters, because Java recurses for each repetition of a group: use a"
                            + " character class,"
                            + " such as [ab]* instead of (a|b)*, or a possessive quantifier, such as (a|b)*+",
                    e);
        }
    }

    /** Aborts the match when the thread is interrupted, because the matcher itself ignores interrupts. */
    private static final class InterruptibleText implements CharSequence {
        private final CharSequence text;
        private final int from;
        private final int to;

        InterruptibleText(CharSequence text, int from, int to) {
            this.text = text;
            this.from = from;
            this.to = to;
        }

        @Override
        public int length() {
            return to - from;
        }

        @Override
        public char charAt(int index) {
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("interrupted");
            }
            return text.charAt(from + index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return new InterruptibleText(text, from + start, from + end);
        }

        @Override
        public String toString() {
            return text.subSequence(from, to).toString();
        }
    }
}
