package dev.jangada.engine.programs;

import dev.jangada.api.text.Utf8;

/** The record type that random programs use. */
record Item(String word, long number) {

    /** Parses two letters, a tab and two digits. */
    static Item parse(Utf8 line) {
        return new Item(line.slice(0, 2).toString(), line.slice(3, 5).parseLong());
    }
}
