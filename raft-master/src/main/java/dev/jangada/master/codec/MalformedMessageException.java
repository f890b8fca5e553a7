package dev.jangada.master.codec;

/** Thrown when a message has a missing or out-of-range field. Sending the same message again cannot succeed. */
public final class MalformedMessageException extends Exception {
    public MalformedMessageException(String message) {
        super(message);
    }

    /** Reports that the constructor of a record has refused the values of {@code what}. */
    MalformedMessageException(String what, IllegalArgumentException refusal) {
        super(what + " is malformed: " + refusal.getMessage(), refusal);
    }

    /** Runs a decoder, and converts a validation error from a record's constructor to this exception. */
    static <T> T checked(String what, Decoder<T> decoder) throws MalformedMessageException {
        try {
            return decoder.decode();
        } catch (IllegalArgumentException e) {
            throw new MalformedMessageException(what, e);
        }
    }

    /** Decodes one value. */
    interface Decoder<T> {
        T decode() throws MalformedMessageException;
    }
}
