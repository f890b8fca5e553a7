package dev.jangada.tables.model;

/** Reports a value that a format cannot represent. The message names the column and the value, but no destination. */
public final class UnwritableValueException extends IllegalArgumentException {
    UnwritableValueException(String message, IllegalArgumentException cause) {
        super(message, cause);
    }
}
