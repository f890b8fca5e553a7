package dev.jangada.cli.terminal;

import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.ProtoJson;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Connects a command to the session that runs it. Thread-safe. */
public final class SessionRequest {

    /** The id that each reply repeats. */
    private final long id;

    /** The standard output of the session. */
    private final PrintStream replies;

    /** The connection that all commands of the session share. */
    private final MasterClient client;

    /** Whether the cluster runs in this process. */
    private final boolean isEmbedded;

    public SessionRequest(long id, PrintStream replies, MasterClient client, boolean isEmbedded) {
        this.id = id;
        this.replies = replies;
        this.client = client;
        this.isEmbedded = isEmbedded;
    }

    public MasterClient client() {
        return client;
    }

    public boolean isEmbedded() {
        return isEmbedded;
    }

    /** Sends a line of JSON with the id and these members. */
    public void reply(Map<String, Object> members) {
        Map<String, Object> reply = new HashMap<>(members);
        reply.put("id", id);
        replies.print(ProtoJson.print(reply, false) + "\n"); // println would escape characters, and not as JSON does.
    }

    /** Returns a stream that sends each of its lines as a message. */
    public PrintStream messages() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        return new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(int next) {
                        if (next == '\n') {
                            reply(Map.of("message", line.toString(StandardCharsets.UTF_8)));
                            line.reset();
                        } else {
                            line.write(next);
                        }
                    }
                },
                true,
                StandardCharsets.UTF_8);
    }
}
