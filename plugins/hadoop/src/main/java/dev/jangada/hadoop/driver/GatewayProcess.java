package dev.jangada.hadoop.driver;

import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;

/** The process {@code jangada hadoop gateway}, through which a driver reaches its cluster. Thread-safe. */
final class GatewayProcess {
    private static final int EXIT_SECONDS = 60;

    /** The settings of Hadoop's S3 client, and the variables that give Jangada's the same values. */
    private static final Map<String, String> S3_VARIABLES = Map.of(
            "fs.s3a.access.key", "AWS_ACCESS_KEY_ID",
            "fs.s3a.secret.key", "AWS_SECRET_ACCESS_KEY",
            "fs.s3a.session.token", "AWS_SESSION_TOKEN",
            "fs.s3a.endpoint.region", "AWS_REGION");

    private final Process process;
    private final DataOutputStream requests;
    private final DataInputStream answers;

    private GatewayProcess(Process process) {
        this.process = process;
        this.requests = new DataOutputStream(process.getOutputStream());
        this.answers = new DataInputStream(process.getInputStream());
    }

    /**
     * Starts a gateway to a cluster. If {@code masters} is empty, it runs an embedded cluster with this JVM's Hadoop.
     */
    static GatewayProcess start(String masters, Configuration configuration) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(launcher().toString(), "hadoop", "gateway")
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        Map<String, String> environment = builder.environment();
        environment.put("JANGADA_MASTERS", masters);
        environment.put("HADOOP_JAVA_HOME", System.getProperty("java.home"));
        environment.put(
                "HADOOP_CLASSPATH",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(entry -> new File(entry).getAbsolutePath())
                        .collect(Collectors.joining(File.pathSeparator)));
        S3_VARIABLES.forEach((setting, variable) -> {
            if (!configuration.getTrimmed(setting, "").isEmpty()) {
                environment.put(variable, configuration.getTrimmed(setting));
            }
        });
        String endpoint = configuration.getTrimmed("fs.s3a.endpoint", "");
        if (!endpoint.isEmpty()) {
            String scheme = configuration.getBoolean("fs.s3a.connection.ssl.enabled", true) ? "https://" : "http://";
            environment.put("AWS_ENDPOINT_URL_S3", endpoint.contains("://") ? endpoint : scheme + endpoint);
        }
        return new GatewayProcess(builder.start());
    }

    /** Finds the command {@code jangada} of the installation or the clone that this plugin's jar belongs to. */
    private static Path launcher() throws IOException {
        String named = System.getProperty("jangada.launcher", System.getenv("JANGADA_LAUNCHER"));
        if (named != null) {
            return Path.of(named);
        }
        Path jar;
        try {
            jar = Path.of(GatewayProcess.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toRealPath();
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
        Optional<Path> found = Stream.iterate(jar, Objects::nonNull, Path::getParent)
                .map(directory -> directory.resolve("bin/jangada"))
                .filter(Files::isExecutable)
                .findFirst();
        return found.orElseThrow(() -> new IOException(jar + " is not in an installation of Jangada: use the path that"
                + " \"jangada hadoop classpath\" prints, or set JANGADA_LAUNCHER to the command jangada"));
    }

    /**
     * Sends a request and returns its answer.
     *
     * @throws IOException if the request has failed; the message is for the user
     */
    synchronized Message call(Message request) throws IOException {
        Message answer;
        try {
            request.writeTo(requests);
            answer = Message.readFrom(answers);
        } catch (IOException e) {
            throw new IOException(
                    "the process \"jangada hadoop gateway\" has ended, because the driver is stopping or for a"
                            + " reason that it has printed",
                    e);
        }
        if (answer.kind() != Message.Kind.DONE) {
            throw new IOException(answer.text(Field.MESSAGE));
        }
        return answer;
    }

    /** Ends the gateway, and waits until it has cleaned up. */
    void close() {
        try {
            requests.close();
            process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
        } catch (IOException e) {
            // It has already ended.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
