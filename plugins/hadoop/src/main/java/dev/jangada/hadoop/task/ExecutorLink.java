package dev.jangada.hadoop.task;

import dev.jangada.common.DaemonThreads;
import dev.jangada.hadoop.protocol.Message;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/** The pipes to the executor. The JVM halts as soon as they close, whatever its task is doing. Thread-safe. */
final class ExecutorLink {
    private final DataOutputStream out;
    private final BlockingQueue<Message> received = new SynchronousQueue<>();

    private ExecutorLink(DataOutputStream out) {
        this.out = out;
    }

    static ExecutorLink open() throws IOException {
        ExecutorLink link =
                new ExecutorLink(new DataOutputStream(new BufferedOutputStream(new FileOutputStream("/dev/fd/4"))));
        DataInputStream in = new DataInputStream(new BufferedInputStream(new FileInputStream("/dev/fd/3")));
        DaemonThreads.start("executor-link", () -> {
            try {
                while (true) {
                    link.received.put(Message.readFrom(in));
                }
            } catch (IOException | InterruptedException e) {
                exit();
            }
        });
        return link;
    }

    /** Kills the processes that tasks have started, and halts. */
    static void exit() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(0);
    }

    Optional<Message> nextRequest(long idleSeconds) throws InterruptedException {
        return Optional.ofNullable(received.poll(idleSeconds, TimeUnit.SECONDS));
    }

    void send(Message message) {
        try {
            message.writeTo(out);
        } catch (IOException e) {
            exit();
        }
    }

    /** Waits until the attempt has the right to commit. If it does not get it, the executor kills this JVM. */
    void awaitCommitRight() {
        send(new Message(Message.Kind.COMMIT_RIGHT));
        while (true) {
            try {
                received.take();
                return;
            } catch (InterruptedException e) {
                // User code has interrupted its thread. That must not let it commit.
            }
        }
    }
}
