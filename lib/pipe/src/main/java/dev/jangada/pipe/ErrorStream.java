package dev.jangada.pipe;

import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.api.text.ByteSink;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the standard error of a command. It takes out the supervisor's reports and the {@code reporter:} lines of
 * Hadoop Streaming, and passes the other lines to {@code System.err}, which a worker redirects to the attempt's log.
 * One thread reads the stream. The results are guarded by this object.
 */
final class ErrorStream {
    /** A longer line is passed on in pieces. */
    private static final int MAX_LINE_BYTES = 8 << 10;

    private static final int MAX_SHOWN_LENGTH = 300;

    /** One more than a job may have, so that the task reports the excess. */
    private static final int MAX_COUNTERS = 101;

    private static final String REPORTER = "reporter:";
    /** Ends the messages of one task, in a command that serves several. */
    private static final String IDLE = "reporter:idle";

    private static final String STATUS = "reporter:status:";
    private static final Pattern COUNTER = Pattern.compile("reporter:counter:([^,]*),([^,]*),\\s*([+-]?[0-9]+)\\s*");

    private final String mark;
    private final CommandScope scope;
    private final boolean mayBecomeIdle;
    private final Runnable onReport;
    private final Map<String, BigInteger> counters = new LinkedHashMap<>();
    private String lastLine = "";
    private OptionalInt exitCode = OptionalInt.empty();
    private boolean hasUnreadInput;
    private boolean isComplete;
    private volatile boolean isIdle;

    ErrorStream(String mark, CommandScope scope, boolean mayBecomeIdle, Runnable onReport) {
        this.mayBecomeIdle = mayBecomeIdle;
        this.mark = mark + " ";
        this.scope = scope;
        this.onReport = onReport;
    }

    /** The body of the reading thread. It leaves the stream open if the command becomes idle. */
    void readFrom(InputStream process) {
        try {
            byte[] buffer = new byte[MAX_LINE_BYTES];
            ByteSink line = new ByteSink(MAX_LINE_BYTES);
            for (int count = process.read(buffer); count >= 0; count = process.read(buffer)) {
                for (int i = 0; i < count; i++) {
                    if (buffer[i] != '\n') {
                        line.write(buffer[i]);
                    }
                    if (buffer[i] == '\n' || line.length() == MAX_LINE_BYTES) {
                        take(line);
                    }
                }
                if (isIdle) {
                    onReport.run();
                    return;
                }
            }
            take(line);
            process.close();
        } catch (IOException e) {
            // The supervisor's report is then missing, which fails the attempt.
        }
    }

    private void take(ByteSink bytes) {
        String line = new String(bytes.bytes(), 0, bytes.length(), StandardCharsets.UTF_8);
        bytes.clear();
        if (line.startsWith(mark)) {
            report(line.substring(mark.length()));
            onReport.run();
        } else if (line.equals(IDLE) && mayBecomeIdle) {
            isIdle = true;
        } else if (line.startsWith(REPORTER)) {
            scope.progressed();
            reporter(line.stripTrailing());
        } else if (!line.isBlank()) {
            remember(line);
            System.err.println(line);
        }
    }

    private synchronized void report(String word) {
        if (word.matches("[0-9]{1,3}")) {
            exitCode = OptionalInt.of(Integer.parseInt(word));
        } else {
            hasUnreadInput = !word.equals("read");
            isComplete = true;
        }
    }

    private void reporter(String line) {
        Matcher counter = COUNTER.matcher(line);
        if (counter.matches()) {
            add(counter.group(1) + "." + counter.group(2), new BigInteger(counter.group(3)));
        } else if (!line.startsWith(STATUS)) {
            System.err.println("ignored, because it is not reporter:counter:GROUP,NAME,NUMBER: " + line);
        } else if (line.length() > STATUS.length()) {
            System.err.println("status: " + line.substring(STATUS.length()));
        }
    }

    private synchronized void add(String name, BigInteger amount) {
        if (counters.size() < MAX_COUNTERS || counters.containsKey(name)) {
            counters.merge(name, amount, BigInteger::add);
        }
    }

    private synchronized void remember(String line) {
        lastLine = SecretMask.current().apply(line).strip();
    }

    /** Returns the last line that the command has logged, shortened for a message, or an empty string. */
    synchronized String lastLine() {
        return lastLine.codePointCount(0, lastLine.length()) <= MAX_SHOWN_LENGTH
                ? lastLine
                : lastLine.substring(0, lastLine.offsetByCodePoints(0, MAX_SHOWN_LENGTH)) + "...";
    }

    /** Returns the exit code of the command, or empty if it is still running. */
    synchronized OptionalInt exitCode() {
        return exitCode;
    }

    /** Returns whether the supervisor has made its last report. */
    synchronized boolean isComplete() {
        return isComplete;
    }

    boolean isIdle() {
        return isIdle;
    }

    synchronized boolean hasUnreadInput() {
        return hasUnreadInput;
    }

    /** Adds the reported counts to the task's counters. Call it in the task's thread. */
    synchronized void addCountersTo(TaskContext context) {
        counters.forEach((name, count) -> {
            if (count.bitLength() >= Long.SIZE) {
                throw CommandException.permanent("counter '" + name + "' is " + count + ", which overflows a long");
            }
            context.count(name, count.longValue());
        });
    }
}
