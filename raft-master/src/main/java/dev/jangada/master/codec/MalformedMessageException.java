package dev.jangada.master.codec;

/** Thrown when a message has a missing or out-of-range field. Sending the same message again cannot succeed. */
public final class MalformedMessageException extends Exception {
    private static final long serialVersionUID = 1L;

    public MalformedMessageException(String message) {
        super(message);
    }

    /** Runs a decoder, and converts a validation error from a record's constructor to this exception. */
    static <T> T checked(String what, Decoder<T> decoder) throws MalformedMessageException {
        try {
            return decoder.decode();
        } catch (IllegalArgumentException e) {
            MalformedMessageException malformed =
                    new MalformedMessageException(what + " is malformed: " + e.getMessage());
            malformed.initCause(e);
            throw malformed;
        }
    }

    /** Decodes one value. */
    interface Decoder<T> {
        T decode() throws MalformedMessageException;
    }
}
