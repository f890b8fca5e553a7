package dev.jangada.storage.support;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Stores a manifest in the names of empty files. Polars reads every file below a directory as a part of the table,
 * whatever its name, unless the file is empty.
 */
public final class ManifestDirectory {

    private static final Pattern PIECE = Pattern.compile("_[0-9]{6}-[A-Za-z0-9_-]+");
    private static final int PREFIX_LENGTH = "_000000-".length();

    /** An encrypted file system may allow only 143 bytes in a name. */
    private static final int PIECE_LENGTH = 128;

    /** This is more than the manifest of the largest output needs. */
    private static final int MAX_BYTES = 256 << 20;

    private ManifestDirectory() {}

    /** Creates a durable directory that holds the bytes of a manifest. */
    public static void write(Path directory, byte[] manifest) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(manifest);
        }
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(compressed.toByteArray());
        DurableFiles.createDirectory(directory);
        for (int start = 0; start < text.length(); start += PIECE_LENGTH) {
            String piece = text.substring(start, Math.min(text.length(), start + PIECE_LENGTH));
            Files.createFile(directory.resolve(String.format(Locale.ROOT, "_%06d-%s", start / PIECE_LENGTH, piece)));
            StorageRetries.reportProgress();
        }
        DurableFiles.syncDirectory(directory);
    }

    /** Returns whether a path is a directory with at least one piece of a manifest. */
    public static boolean exists(Path directory) throws IOException {
        return Files.isDirectory(directory) && !pieces(directory).isEmpty();
    }

    /** Returns whether a file is named like a piece of a manifest. */
    public static boolean isPiece(Path file) {
        return PIECE.matcher(file.getFileName().toString()).matches();
    }

    private static List<String> pieces(Path directory) throws IOException {
        return LocalPaths.children(directory).stream()
                .filter(ManifestDirectory::isPiece)
                .map(child -> child.getFileName().toString())
                .sorted()
                .toList();
    }

    /**
     * Returns the bytes of the manifest in a directory.
     *
     * @throws StorageException if a piece is missing or changed, which the checksum of gzip reveals
     */
    public static byte[] read(Path directory) throws IOException {
        return decode(pieces(directory), directory.toString());
    }

    /** Like {@link #read}, given the names of the entries of the directory. */
    public static byte[] decode(List<String> names, String directory) throws StorageException {
        String text = names.stream()
                .filter(PIECE.asMatchPredicate())
                .sorted()
                .map(name -> name.substring(PREFIX_LENGTH))
                .collect(Collectors.joining());
        try (InputStream in = new GZIPInputStream(
                new ByteArrayInputStream(Base64.getUrlDecoder().decode(text)))) {
            return in.readNBytes(MAX_BYTES);
        } catch (IOException | IllegalArgumentException e) {
            throw StorageException.permanent(
                    directory + " is damaged, or is still being copied: copy the whole output, or run the job again.",
                    e);
        }
    }
}
