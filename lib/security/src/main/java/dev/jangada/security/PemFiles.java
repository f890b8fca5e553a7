package dev.jangada.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/** Holds the texts of the three files of an identity, which are named as in a secret of cert-manager. */
public record PemFiles(String authorities, String chain, String key) {
    static final String AUTHORITIES = "ca.crt";
    static final String CHAIN = "tls.crt";
    static final String KEY = "tls.key";

    static PemFiles in(Path directory) {
        return new PemFiles(
                read(directory.resolve(AUTHORITIES)), read(directory.resolve(CHAIN)), read(directory.resolve(KEY)));
    }

    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new CredentialsException(
                    file + (e instanceof AccessDeniedException ? " may not be read by this user" : " is not there")
                            + ": name a directory that 'jangada security issue' has made, such as CA/user/NAME",
                    e);
        }
    }

    /** Replaces {@code file} all at once. Only its owner may read it, or the directories that are made for it. */
    public static void write(Path file, String text) {
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            Path draft = Files.createTempFile(directory, ".", ".new");
            Files.writeString(draft, text, StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new CredentialsException(file + " can't be written (" + e + "): choose another directory", e);
        }
    }

    @Override
    public String toString() {
        return "PemFiles";
    }
}
