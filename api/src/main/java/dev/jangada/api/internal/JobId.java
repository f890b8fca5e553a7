package dev.jangada.api.internal;

/**
 * The name of a job, such as {@code job-17}: groups of lower-case letters and digits, joined by hyphens, beginning with a
 * letter, at most 64 characters. So it is safe in paths and addresses.
 */
public record JobId(String value) {

    private static final int MAX_LENGTH = 64;

    /**
     * Checks the form.
     *
     * @throws IllegalArgumentException when it is not that of a job id
     */
    public JobId {
        if (!isWellFormed(value)) {
            throw new IllegalArgumentException("'" + value + "' is not a job id: one looks like job-17");
        }
    }

    /** By hand, since it is done for each id in each message. */
    private static boolean isWellFormed(String value) {
        if (value.isEmpty() || value.length() > MAX_LENGTH || !isLetter(value.charAt(0))) {
            return false;
        }
        boolean isAfterHyphen = false;
        for (int i = 1; i < value.length(); i++) {
            char next = value.charAt(i);
            boolean isHyphen = next == '-';
            if (isHyphen ? isAfterHyphen : !isLetter(next) && !isDigit(next)) {
                return false;
            }
            isAfterHyphen = isHyphen;
        }
        return !isAfterHyphen;
    }

    private static boolean isLetter(char c) {
        return c >= 'a' && c <= 'z';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    // equals and hashCode are written out, here and in other ids, for they are called all the time, and those that a
    // record gets from the compiler go through method handles, which take long until they are compiled for the last
    // time.
    @Override
    public boolean equals(Object other) {
        return other instanceof JobId job && value.equals(job.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }
}
