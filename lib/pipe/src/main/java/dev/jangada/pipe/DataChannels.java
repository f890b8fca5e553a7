package dev.jangada.pipe;

/** The file descriptors on which a command exchanges data with its task. */
enum DataChannels {
    /** The command reads its standard input and writes its standard output. */
    STANDARD(""),
    /**
     * The command reads descriptor 3 and writes descriptor 4. Its standard input is empty and its standard output goes
     * to the log, so user code cannot disturb a protocol.
     */
    SEPARATE("3<&0 4>&1 </dev/null >&2");

    private final String redirections;

    DataChannels(String redirections) {
        this.redirections = redirections;
    }

    String redirections() {
        return redirections;
    }
}
