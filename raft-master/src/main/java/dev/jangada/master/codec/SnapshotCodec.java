package dev.jangada.master.codec;

import com.google.protobuf.ByteString;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.protocol.v1.SnapshotFile;
import java.util.zip.CRC32C;

/** Encodes the envelope of a snapshot, which snapshot files and backups share. */
public final class SnapshotCodec {
    /** The newest snapshot format that this version supports. */
    public static final int FORMAT = 1;

    private SnapshotCodec() {}

    /** Returns the snapshot of a state that has applied the entry at {@code term} and {@code index}. */
    public static SnapshotFile encode(String clusterId, long term, long index, ClusterImage image) {
        ByteString body = Codecs.STATE.encode(image).toByteString();
        return SnapshotFile.newBuilder()
                .setFormat(FORMAT)
                .setClusterId(clusterId)
                .setTerm(term)
                .setIndex(index)
                .setStateHash(image.hash())
                .setBodyCrc32C(checksum(body))
                .setBody(body)
                .build();
    }

    /** Returns the CRC-32C of a snapshot's body. */
    public static int checksum(ByteString body) {
        CRC32C crc = new CRC32C();
        body.asReadOnlyByteBufferList().forEach(crc::update);
        return (int) crc.getValue();
    }
}
