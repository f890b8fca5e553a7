package dev.jangada.cli.terminal;

import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.ProtoJson;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Connects a command to the session that runs it. Thread-safe.
 *
 * @param id the id that each reply repeats
 * @param replies the standard output of the session
 * @param client the connection that all commands of the session share
 * @param isEmbedded whether the cluster runs in this process
 */
public record SessionRequest(long id, PrintStream replies, MasterClient client, boolean isEmbedded) {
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
