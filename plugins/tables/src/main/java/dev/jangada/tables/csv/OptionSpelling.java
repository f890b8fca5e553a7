package dev.jangada.tables.csv;

/** Writes an option of a layout for a message, as the user's language has it. */
public interface OptionSpelling {
    /**
     * Returns an option with its value.
     *
     * @param method the call that sets it for a record class
     */
    String spell(String name, String value, String method);

    /** The spelling of a dialect that no language has claimed. */
    enum Default implements OptionSpelling {
        INSTANCE;

        @Override
        public String spell(String name, String value, String method) {
            return name + "=" + value;
        }
    }
}
