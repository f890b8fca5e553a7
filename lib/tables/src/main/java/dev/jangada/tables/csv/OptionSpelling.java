package dev.jangada.tables.csv;

/** Writes an option of a layout for a message, as the user's language has it. */
public interface OptionSpelling {
    /**
     * Returns an option with its value.
     *
     * @param method the call that sets it for a record class
     */
    String spell(String name, String value, String method);

    /** Returns a sentence that says where options go, with the period before it, or nothing if their form shows it. */
    default String place() {
        return "";
    }

    /** Returns how to name the encoding of a file. */
    default String encodingAdvice() {
        return "name the encoding with encoding(...) or --encoding";
    }

    /** The spelling of a dialect that no language has claimed. */
    enum Default implements OptionSpelling {
        INSTANCE;

        @Override
        public String spell(String name, String value, String method) {
            return name + "=" + value;
        }
    }
}
