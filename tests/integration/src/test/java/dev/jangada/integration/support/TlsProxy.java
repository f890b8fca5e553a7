package dev.jangada.integration.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Puts TLS in front of servers on the loopback address, with a certificate that the JDK does not trust. */
public final class TlsProxy implements AutoCloseable {
    private static final String PASSWORD = "password";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket socket;
    private final KeyStore keys;

    /** Starts to forward connections to a port. It keeps its key in the directory. */
    public TlsProxy(Path directory, int port) throws IOException, GeneralSecurityException {
        Path file = directory.resolve("proxy.p12");
        if (!Files.exists(file)) {
            ExternalCommand.succeed(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-genkeypair",
                    "-keyalg",
                    "EC",
                    "-dname",
                    "CN=store",
                    "-ext",
                    "san=ip:127.0.0.1",
                    "-keystore",
                    file.toString(),
                    "-storepass",
                    PASSWORD);
        }
        keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        socket = context.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        threads.execute(() -> accept(port));
    }

    public String endpoint() {
        return "https://127.0.0.1:" + socket.getLocalPort();
    }

    /** Returns the certificate in the PEM format. */
    public String certificate() throws GeneralSecurityException {
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder()
                        .encodeToString(keys.getCertificate("mykey").getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }

    private void accept(int port) {
        try {
            while (true) {
                Socket client = socket.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                threads.execute(() -> copy(client, server));
                threads.execute(() -> copy(server, client));
            }
        } catch (IOException closed) {
            threads.shutdown();
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException broken) {
            // The other side sees a closed connection.
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
