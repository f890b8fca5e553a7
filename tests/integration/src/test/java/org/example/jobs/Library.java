package org.example.jobs;

import java.util.Locale;

/** A class that a job needs from another jar. */
final class Library {
    private Library() {}

    static String shout(String text) {
        return text.toUpperCase(Locale.ROOT);
    }
}
