package dev.jangada.worker.executor.child;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the length-delimited events that a child writes. Checks the first byte after each length, so that stray text is
 * rarely mistaken for the length of an event that never arrives.
 */
public final class EventFrames {

    private static final int SHOWN_BYTES = 80;
    private static final int LONGEST_LENGTH = 5;
    /** Far more than the largest event, which is a plan chunk. */
    private static final int LONGEST_EVENT = 64 << 20;

    private final InputStream in;

    /** The child wrote output that is not an event. */
    public static final class StrayOutputException extends IOException {

        private final String text;

        StrayOutputException(String text) {
            super("not an event: " + text);
            this.text = text;
        }

        /** Returns the start of the output, with dots in place of unprintable characters. */
        public String text() {
            return text;
        }
    }

    /** Creates a reader for a stream, which must support {@link InputStream#mark}. */
    public EventFrames(InputStream in) {
        this.in = in;
    }

    /**
     * Returns the next event, or null at the end of the stream.
     *
     * @throws StrayOutputException if the next bytes are not an event
     * @throws IOException if the stream fails, or ends inside an event
     */
    @Nullable
    public ExecutorEvent next() throws IOException {
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        int length = 0;
        int next;
        do {
            next = in.read();
            if (next < 0 && seen.size() == 0) {
                return null;
            }
            seen.write(checked(next));
            length |= (next & 0x7f) << (7 * (seen.size() - 1));
        } while (next >= 0x80 && seen.size() < LONGEST_LENGTH);
        in.mark(1);
        boolean isEvent = length > 0 && length <= LONGEST_EVENT && begins(checked(in.read()));
        in.reset();
        if (!isEvent) {
            seen.write(in.readNBytes(Math.min(in.available(), SHOWN_BYTES)));
            throw new StrayOutputException(shown(seen));
        }
        byte[] event = in.readNBytes(length);
        if (event.length < length) {
            throw new EOFException("the output ended within an event");
        }
        try {
            return ExecutorEvent.parseFrom(event);
        } catch (InvalidProtocolBufferException e) {
            seen.write(event);
            throw new StrayOutputException(shown(seen));
        }
    }

    private static int checked(int next) throws EOFException {
        if (next < 0) {
            throw new EOFException("the output ended within an event");
        }
        return next;
    }

    /** Returns whether an event can start with this byte. Each event has exactly one length-delimited field. */
    private static boolean begins(int tag) {
        FieldDescriptor field = ExecutorEvent.getDescriptor().findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        return field != null && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    private static String shown(ByteArrayOutputStream bytes) {
        String text = bytes.toString(StandardCharsets.UTF_8);
        StringBuilder shown = new StringBuilder();
        text.codePoints()
                .limit(SHOWN_BYTES)
                .map(c -> Character.isISOControl(c) || c == 0xFFFD ? '.' : c)
                .forEach(shown::appendCodePoint);
        return shown.toString();
    }

    /** Returns the attempt that an event is about, or empty for events about the JVM or a whole job. */
    public static Optional<AttemptRef> subject(ExecutorEvent event) {
        return switch (event.getEventCase()) {
            case STARTED -> Optional.of(event.getStarted());
            case PROGRESS -> Optional.of(event.getProgress().getAttempt());
            case ALIVE -> Optional.of(event.getAlive());
            case PLANNED -> Optional.of(event.getPlanned().getAttempt());
            case LOST -> Optional.of(event.getLost().getReader());
            case REQUESTS_COMMIT -> Optional.of(event.getRequestsCommit());
            case FINISHED -> Optional.of(event.getFinished().getAttempt());
            case PROFILE -> Optional.of(event.getProfile().getAttempt());
            case INSPECTED, CLOSED, EXIT_REASON, RESOURCES, EVENT_NOT_SET -> Optional.empty();
        };
    }
}
