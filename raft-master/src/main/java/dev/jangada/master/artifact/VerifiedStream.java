package dev.jangada.master.artifact;

import dev.jangada.common.Checksums;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Verifies a file's length and SHA-256 digest while it is read. A mismatch throws at the end of the file, or as soon as
 * the file is too long.
 */
final class VerifiedStream extends FilterInputStream {
    private final String digest;
    private final long length;
    private final Runnable damaged;
    private final MessageDigest sha256 = Checksums.sha256();
    private long read;
    private boolean isVerified;

    /**
     * Wraps {@code in}.
     *
     * @param damaged runs when the file turns out to be corrupt
     */
    VerifiedStream(InputStream in, String digest, long length, Runnable damaged) {
        super(in);
        this.digest = digest;
        this.length = length;
        this.damaged = damaged;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int count) throws IOException {
        int got = in.read(bytes, offset, count);
        if (got > 0) {
            sha256.update(bytes, offset, got);
            read += got;
        }
        if ((got < 0 && !isVerified) || read > length) {
            verify();
        }
        return got;
    }

    private void verify() throws IOException {
        if (read != length || !HexFormat.of().formatHex(sha256.digest()).equals(digest)) {
            damaged.run();
            throw new ArtifactException(
                    "artifact " + digest + " is damaged on this master's disk: it will be fetched from another "
                            + "master if one has it; otherwise upload it again");
        }
        isVerified = true;
    }

    @Override
    public long skip(long count) throws IOException {
        // Skipped bytes would not be verified.
        throw new IOException("an artifact must be read sequentially");
    }

    @Override
    public boolean markSupported() {
        return false;
    }
}
