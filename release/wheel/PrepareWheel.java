import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Prepares the files of the wheel for zipping: it repacks the jars, and writes the file RECORD, which lists each file
 * with its hash and size. The argument is the wheel's dist-info directory. No Maven plugin does this, and setuptools
 * would make the release build need Python.
 *
 * <p>PyPI takes files of up to 100 MB, and the jars have 150 MB. A jar compresses each class apart. If it stores them
 * instead, the wheel compresses the jar as a whole, which saves a quarter.
 */
final class PrepareWheel {
    /**
     * Files that are never loaded. The native libraries are for operating systems that Jangada does not support, for
     * processors that have no OpenJDK 25 with 64 bits, or for OpenSSL, in place of which the masters use the TLS of the
     * JDK. The images belong to the documentation of the layout of graphs.
     */
    private static final Pattern UNUSED_LIBRARY = Pattern.compile("(?i)images/.*|(.*/)?("
            + "(aix|android-\\w+|freebsd|sunos|i386|x86|arm|armv[67]|loongarch64|mips64|ppc|ppc64|s390)/.*"
            + "|\\w*tcnative\\w*)\\.(a|so|dll|jnilib)");

    /** The suffixes of the checksum files beside a jar in a Maven repository, with their algorithms. */
    private static final Map<String, String> CHECKSUMS = Map.of(".md5", "MD5", ".sha1", "SHA-1");

    /** A fixed time, because the bytes of a release must not depend on the time zone. */
    private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    public static void main(String[] args) throws Exception {
        Path record = Path.of(args[0], "RECORD");
        Path root = record.getParent().getParent();
        Files.deleteIfExists(record);
        for (Path file : filesIn(root)) {
            if (file.toString().endsWith(".jar")) {
                replace(file, repack(Files.readAllBytes(file)));
            }
        }
        StringBuilder lines = new StringBuilder();
        for (Path file : filesIn(root)) {
            byte[] bytes = Files.readAllBytes(file);
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
            String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
            lines.append(root.relativize(file) + ",sha256=" + encoded + "," + bytes.length + "\n");
        }
        Files.writeString(record, lines.toString() + root.relativize(record) + ",,\n");
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static void replace(Path jar, byte[] bytes) throws Exception {
        Files.write(jar, bytes);
        for (Map.Entry<String, String> checksum : CHECKSUMS.entrySet()) {
            Path file = Path.of(jar + checksum.getKey());
            if (Files.exists(file)) {
                byte[] hash = MessageDigest.getInstance(checksum.getValue()).digest(bytes);
                Files.writeString(file, HexFormat.of().formatHex(hash));
            }
        }
    }

    /** Returns the jar without compression and without unused libraries. This also applies to the jars in it. */
    private static byte[] repack(byte[] jar) throws IOException {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar));
                ZipOutputStream out = new ZipOutputStream(result)) {
            out.setMethod(ZipOutputStream.STORED);
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (UNUSED_LIBRARY.matcher(entry.getName()).matches()) {
                    continue;
                }
                byte[] bytes = entry.getName().endsWith(".jar") ? repack(in.readAllBytes()) : in.readAllBytes();
                CRC32 crc = new CRC32();
                crc.update(bytes);
                ZipEntry stored = new ZipEntry(entry.getName());
                stored.setTimeLocal(TIME);
                stored.setSize(bytes.length);
                stored.setCrc(crc.getValue());
                out.putNextEntry(stored);
                out.write(bytes);
            }
        }
        return result.toByteArray();
    }
}
