package dev.jangada.pipe;

/** Explains the exit codes that POSIX shells define. A code above 128 is 128 plus the number of a signal. */
final class ExitCodes {
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;
    private static final int SIGABRT = 134;
    private static final int SIGKILL = 137;
    private static final int SIGSEGV = 139;
    private static final int SIGPIPE = 141;
    private static final int SIGTERM = 143;

    private ExitCodes() {}

    static boolean isMissingProgram(int code) {
        return code == NOT_EXECUTABLE || code == NOT_FOUND;
    }

    /** Returns an explanation in parentheses after a space, or an empty string. */
    static String explain(int code, String lastMessage, String host) {
        String text = switch (code) {
            case 1 -> lastMessage.isEmpty() ? "grep does so if no line matches; " + accept(code) : "";
            case NOT_EXECUTABLE -> "a program cannot be run on " + host + "; check what it was built for";
            case NOT_FOUND ->
                "a program was not found on " + host + "; install it on every worker, or ship it with --file";
            case SIGABRT -> "aborted";
            case SIGKILL -> "killed, perhaps for memory";
            case SIGSEGV -> "segmentation fault";
            case SIGPIPE -> "a program in its pipeline stopped reading, as head does; " + accept(code);
            case SIGTERM -> "terminated";
            default -> "";
        };
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private static String accept(int code) {
        return "to accept that, use --ok-exit " + code + " or Command.okExit";
    }
}
