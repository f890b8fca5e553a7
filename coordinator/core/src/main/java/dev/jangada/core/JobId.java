package dev.jangada.core;

/**
 * The id of a job, such as {@code job-17}. It consists of groups of lower-case letters and digits that are separated by
 * hyphens. It starts with a letter and has at most 64 characters, so it is safe in paths and URLs.
 */
public record JobId(String value) {

    private static final int MAX_LENGTH = 64;

    /**
     * Validates the id.
     *
     * @throws IllegalArgumentException if the id is malformed
     */
    public JobId {
        if (!isWellFormed(value)) {
            throw new IllegalArgumentException("'" + value + "' is not a job id: expected an id like job-17");
        }
    }

    /** Avoids a regular expression, because this runs for every id in every message. */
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

    /** Returns the number in the id, which is higher for a later job. The id must be one that the core has issued. */
    public long number() {
        return Long.parseLong(value.substring(value.lastIndexOf('-') + 1));
    }

    // Ids define equals and hashCode explicitly because these methods are hot. The generated methods of a record use
    // method handles, which are slow until the JIT compiler has fully optimized them.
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
