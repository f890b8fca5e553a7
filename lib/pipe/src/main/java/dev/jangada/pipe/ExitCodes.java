package dev.jangada.pipe;

import dev.jangada.api.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Explains the exit codes that POSIX shells define. A code above 128 is 128 plus the number of a signal. */
final class ExitCodes {
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;
    private static final int SIGABRT = 134;
    static final int SIGKILL = 137;
    private static final int SIGSEGV = 139;
    private static final int SIGPIPE = 141;
    private static final int SIGTERM = 143;

    private static final List<String> SHELL = List.of("bash", "-o", "pipefail", "-c");
    private static final String CHECK = "trap 'for _code in \"${PIPESTATUS[@]}\"; do case $_code in ACCEPTED) ;;"
            + " *) _failed=$_code ;; esac; done; [ -z \"${_failed-}\" ] || exit $_failed' ERR; ";

    private ExitCodes() {}

    /**
     * Returns the words that start a command. A {@linkplain Command#shell shell command} is made to exit when any of
     * its programs fails. Otherwise bash would report only the last pipeline, and an accepted code would hide earlier
     * ones.
     */
    static List<String> checkedWords(Command command) {
        List<String> words = new ArrayList<>(command.words());
        int last = words.size() - 1;
        if (words.subList(0, last).equals(SHELL)) {
            String accepted =
                    command.okExitCodes().stream().map(String::valueOf).collect(Collectors.joining("|"));
            words.set(last, CHECK.replace("ACCEPTED", accepted) + words.get(last));
        }
        return words;
    }

    /** Code 1 also follows an uncaught exception in most languages. It is therefore accepted only without a message. */
    static boolean isSuccess(Command command, int code, String lastMessage) {
        return command.okExitCodes().contains(code) && (code != 1 || lastMessage.isEmpty());
    }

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
