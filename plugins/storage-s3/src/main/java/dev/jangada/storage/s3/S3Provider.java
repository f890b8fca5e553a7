package dev.jangada.storage.s3;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.s3.client.CaBundle;
import dev.jangada.storage.s3.client.RequesterPays;
import dev.jangada.storage.s3.client.S3Clients;
import dev.jangada.storage.s3.credentials.CredentialServer;
import dev.jangada.storage.s3.credentials.SessionPolicy;
import dev.jangada.storage.s3.credentials.TokenService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Provides the storage for {@code s3:} and {@code s3a:}, configured by the standard AWS settings. Thread-safe. */
public final class S3Provider implements StorageProvider {

    /** The variables that neither hold nor locate credentials. */
    private static final Pattern PUBLIC_SETTING = Pattern.compile(
            "AWS_((DEFAULT_)?REGION|ENDPOINT_URL.*|CA_BUNDLE|USE_.*|EC2_METADATA_.*|MAX_ATTEMPTS|RETRY_MODE|"
                    + ".*_CHECKSUM_.*)");

    private @Nullable S3Storage storage;
    private volatile @Nullable CredentialServer credentials;

    @Override
    public Set<String> schemes() {
        return Set.of("s3", "s3a");
    }

    @Override
    public synchronized Storage storage() throws StorageException {
        if (storage == null) {
            storage = new S3Storage(S3Clients.create());
        }
        return storage;
    }

    @Override
    public boolean isSetting(String variable) {
        return variable.startsWith("AWS_")
                || variable.equals(S3Clients.PATH_STYLE)
                || variable.equals(RequesterPays.VARIABLE);
    }

    @Override
    public List<Path> credentialFiles() {
        List<Path> files = new ArrayList<>(
                List.of(Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".aws")));
        System.getenv().forEach((name, value) -> {
            if (name.matches("AWS_.*_FILE") && !value.isBlank()) {
                // Kubernetes renews a token by replacing the directory behind this link.
                Path renewed = Path.of(value).resolveSibling("..data");
                files.add(Files.exists(renewed) ? renewed.resolve("..") : Path.of(value));
            }
        });
        return files;
    }

    @Override
    public void shareSettings(Path directory, Map<String, String> environment) throws IOException {
        CaBundle.share(directory, environment);
    }

    @Override
    public Runnable grant(Optional<Storage.Access> access, Map<String, String> environment) throws StorageException {
        boolean hasFiles = credentialFiles().stream().anyMatch(Files::exists);
        if (access.isEmpty() && !hasFiles) {
            return () -> {}; // Jangada's own code finds the credentials as the worker does.
        }
        environment
                .keySet()
                .removeIf(name ->
                        name.startsWith("AWS_") && !PUBLIC_SETTING.matcher(name).matches());
        if (access.isPresent()) {
            return SessionPolicy.isNeededFor(access.get()) ? credentials().grant(access, environment) : () -> {};
        }
        try {
            return credentials().grant(access, environment);
        } catch (StorageException | IllegalArgumentException e) {
            return () -> {}; // Invalid settings must not stop the jobs that do not use S3. The others report them.
        }
    }

    @Override
    public Optional<String> exposure(List<String> locations) throws StorageException {
        Map<String, String> own = System.getenv();
        if (own.containsKey("AWS_CONTAINER_CREDENTIALS_FULL_URI")
                && own.keySet().stream().noneMatch(name -> name.startsWith("AWS_CONTAINER_AUTHORIZATION_TOKEN"))) {
            return Optional.of("Code could get the worker's credentials from the server in"
                    + " AWS_CONTAINER_CREDENTIALS_FULL_URI: let that server require a token");
        }
        return SessionPolicy.isNeededFor(new Storage.Access(locations, List.of(), List.of()))
                ? credentials().withoutLimits()
                : Optional.empty();
    }

    private synchronized CredentialServer credentials() throws StorageException {
        if (credentials == null) {
            credentials = CredentialServer.start(TokenService.create(), CredentialServer.REUSE);
        }
        return credentials;
    }

    @Override
    public String sharedCredentials() {
        CredentialServer started = credentials;
        return started == null ? "" : started.sharedCredentials();
    }
}
