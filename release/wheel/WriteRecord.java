import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.stream.Stream;

/**
 * Writes the RECORD file of a wheel, which lists each file with its hash and size. The argument is the wheel's
 * dist-info directory. No Maven plugin does this, and setuptools would make the release build need Python.
 */
final class WriteRecord {
    public static void main(String[] args) throws Exception {
        Path record = Path.of(args[0], "RECORD");
        Path root = record.getParent().getParent();
        StringBuilder lines = new StringBuilder();
        Files.deleteIfExists(record);
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                byte[] bytes = Files.readAllBytes(file);
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
                String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
                lines.append(root.relativize(file) + ",sha256=" + encoded + "," + bytes.length + "\n");
            }
        }
        Files.writeString(record, lines.toString() + root.relativize(record) + ",,\n");
    }
}
