package dev.jangada.security;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/** The contents of an identity's three files. The file names are those of a cert-manager secret. */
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
                    file + (e instanceof AccessDeniedException ? " is not readable by this user" : " does not exist")
                            + ": name a directory created by 'jangada security issue', such as CA/user/NAME",
                    e);
        }
    }

    /**
     * Atomically and durably replaces {@code file}. The file and any new directories are accessible only to their
     * owner.
     */
    public static void write(Path file, String text) {
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        // Windows has no such permissions, and cannot sync a directory.
        boolean isPosix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        try {
            if (!isPosix) {
                Files.createDirectories(directory);
            } else if (!Files.isDirectory(directory)) {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            Path draft = Files.createTempFile(directory, ".", ".new");
            Files.writeString(draft, text, StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            if (isPosix) {
                try (FileChannel names = FileChannel.open(directory)) {
                    names.force(true);
                }
            }
        } catch (IOException e) {
            throw new CredentialsException(
                    file + " cannot be written (" + FileErrors.reason(e) + "): choose another directory", e);
        }
    }

    @Override
    public String toString() {
        return "PemFiles";
    }
}
