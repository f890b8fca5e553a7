package dev.jangada.console.http;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.GetStatusRequest;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.StatusResponse;
import dev.jangada.security.Identity;
import io.grpc.StatusRuntimeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves server-sent events: the cluster status every second, and each journal entry once. Thread-safe.
 *
 * <p>An event's id is its journal sequence number, which is the same on all masters, so a client can resume at any of
 * them. One status call per second serves all clients of a user. A client that stops reading is sent nothing
 * more, and the idle timeout closes its connection.
 */
final class EventStream implements AutoCloseable {
    static final String PATH = "/v1/stream";
    static final String LAST_ID = "Last-Event-ID";
    private static final Logger LOG = LoggerFactory.getLogger(EventStream.class);
    private static final int READERS_MAX = 500;
    private static final Set<ErrorCode> OF_ONE_USER =
            Set.of(ErrorCode.LIMIT, ErrorCode.OVERLOADED, ErrorCode.UNAUTHENTICATED);

    private final ApiClient api;
    private final Set<Reader> readers = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService thread = DaemonThreads.scheduler("console-stream");

    private final class Reader {
        private final Response response;
        private final Callback end;
        private final Supplier<Optional<Identity>> admit;
        private final Optional<Identity> person;
        private volatile boolean isWriting;

        /** The sequence number of the last event sent, or -1 to start with the next event. */
        private long sequence;

        Reader(
                Response response,
                Callback end,
                long sequence,
                Supplier<Optional<Identity>> admit,
                Optional<Identity> person) {
            this.person = person;
            this.admit = admit;
            this.response = response;
            this.end = end;
            this.sequence = sequence;
        }

        /** Checks the login again, and closes the stream if it has expired or was revoked. */
        boolean isAdmitted() {
            try {
                return admit.get().equals(person);
            } catch (StatusRuntimeException e) {
                finish();
                return false;
            }
        }

        /** Ends the stream. The client learns the reason when it connects again. */
        void finish() {
            readers.remove(this);
            end.succeeded();
        }

        void write(String text) {
            isWriting = true;
            response.write(
                    false,
                    ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)),
                    Callback.from(() -> isWriting = false, failure -> {
                        readers.remove(this);
                        end.failed(failure);
                    }));
        }
    }

    EventStream(ApiClient api) {
        this.api = api;
        var unused = thread.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    void open(Request request, Response response, Callback end, Supplier<Optional<Identity>> admit) {
        Optional<Identity> person = admit.get();
        String last = request.getHeaders().get(LAST_ID);
        if (last != null && !last.matches("[0-9]{1,18}")) {
            throw Errors.exception(
                    ErrorCode.INVALID, LAST_ID + " must be the sequence number of an event, or 0 for all events");
        }
        if (readers.size() >= READERS_MAX) {
            throw Errors.exception(
                    ErrorCode.OVERLOADED, READERS_MAX + " streams are already open on this master: use another master");
        }
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/event-stream");
        response.getHeaders().put("X-Accel-Buffering", "no"); // for nginx
        Reader reader = new Reader(response, end, last == null ? -1 : Long.parseLong(last), admit, person);
        reader.isWriting = true;
        readers.add(reader);
        reader.write("retry: 1000\n\n");
    }

    private void tick() {
        try {
            readers.stream()
                    .filter(reader -> !reader.isWriting && reader.isAdmitted())
                    .collect(Collectors.groupingBy(reader -> reader.person))
                    .forEach(this::sendUnlessRefused);
        } catch (StatusRuntimeException e) {
            readers.stream()
                    .filter(reader -> !reader.isWriting)
                    .forEach(reader -> reader.write(": no master answers\n\n"));
        } catch (RuntimeException e) {
            LOG.warn("could not send events; will retry", e);
        }
    }

    /** A user who has reached a limit on calls must not stop the streams of the others. */
    private void sendUnlessRefused(Optional<Identity> person, List<Reader> own) {
        try {
            send(person, own);
        } catch (StatusRuntimeException e) {
            ErrorCode code = Errors.detailOf(e)
                    .map(ErrorDetail::getCode)
                    .filter(OF_ONE_USER::contains)
                    .orElseThrow(() -> e);
            if (code == ErrorCode.UNAUTHENTICATED) { // The console of a command learns of a revocation only here.
                own.forEach(Reader::finish);
            }
        }
    }

    /** The masters filter what they return for each user. */
    private void send(Optional<Identity> person, List<Reader> own) {
        StatusResponse status =
                api.call(ClientGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance(), true, person);
        String json = ProtoJson.print(status, false);
        Map<Long, List<EventInfo>> news = new HashMap<>();
        for (Reader reader : own) {
            StringBuilder text = new StringBuilder();
            if (reader.sequence < 0) {
                reader.sequence = status.getLastEvent();
            } else if (reader.sequence < status.getLastEvent()) {
                for (EventInfo event : news.computeIfAbsent(reader.sequence, last -> after(last, person))) {
                    reader.sequence = event.getSequence();
                    text.append(frame(reader.sequence, "event", ProtoJson.print(event, false)));
                }
            }
            reader.write(text + frame(reader.sequence, "status", json));
        }
    }

    private static String frame(long id, String name, String json) {
        return "id: " + id + "\nevent: " + name + "\ndata: " + json + "\n\n";
    }

    private List<EventInfo> after(long sequence, Optional<Identity> person) {
        return api.call(
                        ClientGrpc.getListEventsMethod(),
                        ListEventsRequest.newBuilder().setAfter(sequence).build(),
                        true,
                        person)
                .getEventsList();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
