package dev.jangada.chaos.hook;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * An action to perform at the entry or exit of a method in a master or worker. Its text form is one line:
 *
 * <pre>
 * CLASS#METHOD entry|exit [@N] halt | pause | note | delay MILLIS | throw EXCEPTION_CLASS
 * </pre>
 *
 * <p>With {@code @N}, the action runs only on the N-th call after the hook was installed. All overloads of the method
 * count together. {@code exit} means a normal return.
 *
 * @param className the class name, with {@code $} before a nested class
 * @param method a method that this class declares itself; {@code <init>} for its constructors
 * @param position entry or exit
 * @param time the number of the call on which to act; 0 for every call
 * @param action the action
 * @param argument the delay in milliseconds, the exception class, or an empty string
 */
public record Hook(String className, String method, Position position, int time, Action action, String argument) {
    /** The position in the method at which a hook runs. */
    public enum Position {
        /** Before the method's first statement. */
        ENTRY,
        /** After the method's last statement, before the caller continues. */
        EXIT
    }

    /** The action that a hook performs. */
    public enum Action {
        /** Ends the process immediately, like SIGKILL. */
        HALT,
        /** Blocks the thread until the hook is released. */
        PAUSE,
        /** Only records that the hook was reached. */
        NOTE,
        /** Blocks the thread for a fixed time. */
        DELAY,
        /** Throws an exception. */
        THROW
    }

    /** Returns a hook that ends the process. {@code point} has the form {@code CLASS#METHOD}. */
    public static Hook halt(String point, Position position) {
        return of(point, position, Action.HALT, "");
    }

    /** Returns a hook that blocks the thread until it is released. */
    public static Hook pause(String point, Position position) {
        return of(point, position, Action.PAUSE, "");
    }

    /** Returns a hook that only records that it was reached. */
    public static Hook note(String point, Position position) {
        return of(point, position, Action.NOTE, "");
    }

    /** Returns a hook that delays the thread. */
    public static Hook delay(String point, Position position, Duration by) {
        return of(point, position, Action.DELAY, String.valueOf(by.toMillis()));
    }

    /** Returns a hook that throws an exception. The exception gets a message if it has a constructor for one. */
    public static Hook fail(String point, Position position, Class<? extends Throwable> with) {
        return of(point, position, Action.THROW, with.getName());
    }

    private static Hook of(String point, Position position, Action action, String argument) {
        return parse(point + " " + position.name().toLowerCase(Locale.ROOT) + " "
                + action.name().toLowerCase(Locale.ROOT) + " " + argument);
    }

    /** Returns a copy that acts only on the call with this number, starting at 1. */
    public Hook onTime(int number) {
        return new Hook(className, method, position, number, action, argument);
    }

    /** Parses the text form that {@link #toString} produces. */
    public static Hook parse(String line) {
        List<String> words = new ArrayList<>(List.of(line.strip().split("\\s+")));
        try {
            String[] point = words.remove(0).split("#", -1);
            if (point.length != 2 || point[0].isEmpty() || point[1].isEmpty()) {
                throw new IllegalArgumentException("it must start with CLASS#METHOD");
            }
            Position position = Position.valueOf(upper(words.remove(0)));
            int time = words.get(0).startsWith("@")
                    ? Integer.parseInt(words.remove(0).substring(1))
                    : 0;
            Action action = Action.valueOf(upper(words.remove(0)));
            boolean needsArgument = action == Action.DELAY || action == Action.THROW;
            String argument = needsArgument ? words.remove(0) : "";
            if (time < 0 || !words.isEmpty() || (action == Action.DELAY && Long.parseLong(argument) < 0)) {
                throw new IllegalArgumentException("it has a negative number or extra words");
            }
            return new Hook(point[0], point[1], position, time, action, argument);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "'" + line.strip() + "' is not a valid hook (" + e.getMessage()
                            + "): write CLASS#METHOD entry|exit [@N] "
                            + "halt | pause | note | delay MILLIS | throw CLASS",
                    e);
        }
    }

    private static String upper(String word) {
        return word.toUpperCase(Locale.ROOT);
    }

    /** Returns the key by which instrumented code looks up its hooks. */
    String key() {
        return className + "#" + method + " " + position;
    }

    /** Returns the text form. */
    @Override
    public String toString() {
        String when = time == 0 ? "" : " @" + time;
        String words = (" " + position + when + " " + action + " ").toLowerCase(Locale.ROOT);
        return (className + "#" + method + words + argument).strip();
    }
}
