package dev.jangada.worker.shuffle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.protocol.v1.FetchAnswer;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.JobCertificate;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.PemFiles;
import dev.jangada.security.Tls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A listening socket that never accepts behaves like the port of a paused process. */
class FetchTimeoutIT {
    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    @Test
    void readerLeavesASilentHolderOnceItsOutputIsDeclaredLost() throws IOException {
        try (ServerSocket silent = listen();
                ShuffleClient reader = new ShuffleClient(
                        () -> "127.0.0.1:" + silent.getLocalPort(),
                        ShuffleClientTls.NONE,
                        output -> true,
                        (output, millis) -> true)) {
            reader.ask(List.of(FetchRequest.getDefaultInstance()));
            assertThatThrownBy(reader::next).isInstanceOf(SegmentUnavailableException.class);

            silent.setSoTimeout(1);
            silent.accept().close();
            assertThatThrownBy(silent::accept, "it connected again").isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void encryptedConnectionSurvivesPausesOfTheHolder(@TempDir Path directory) throws Exception {
        Credentials worker = Credentials.in(new CertificateAuthority(directory.resolve("ca"))
                .create("test")
                .issue("worker/w1", List.of(), Duration.ofDays(1), directory.resolve("w1")));
        PemFiles files = worker.issueJobCertificate("job-1");
        JobCertificate certificate = JobCertificate.newBuilder()
                .setAuthorities(files.authorities())
                .setChain(files.chain())
                .setKey(files.key())
                .build();
        AtomicInteger timeouts = new AtomicInteger();
        FetchTimeout fetchTimeout = new FetchTimeout(() -> timeouts.incrementAndGet() < 0, 2);
        try (ServerSocket port = listen()) {
            FutureTask<FetchAnswer> answer = new FutureTask<>(() -> {
                try (ShuffleConnection connection = ShuffleConnection.open(
                        "127.0.0.1:" + port.getLocalPort(),
                        10_000,
                        new ShuffleClientTls(() -> certificate),
                        "w1",
                        fetchTimeout)) {
                    return connection.responses().next();
                }
            });
            new Thread(answer).start();
            try (Socket plain = port.accept();
                    SSLSocket holder = (SSLSocket)
                            Tls.server(worker, true).getSocketFactory().createSocket(plain, null, true)) {
                await().until(() -> timeouts.get() > 0);
                holder.startHandshake();
                timeouts.set(0);
                await().until(() -> timeouts.get() > 0);
                holder.getOutputStream()
                        .write(FrameHeader.frame(
                                FetchAnswer.newBuilder().setTotalBytes(7).build()));
                assertThat(answer.get().getTotalBytes()).isEqualTo(7);
            }
        }
    }
}
