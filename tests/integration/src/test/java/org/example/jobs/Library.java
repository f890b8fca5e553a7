package org.example.jobs;

import java.util.Locale;

/** What a job needs from another jar. */
final class Library {
    private Library() {}

    static String shout(String text) {
        return text.toUpperCase(Locale.ROOT);
    }
}
