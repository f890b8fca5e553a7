package dev.jangada.master.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.jangada.core.Blob;

/** Converts opaque byte strings to and from protobuf. */
public final class BlobCodec {
    private BlobCodec() {}

    public static ByteString encode(Blob blob) {
        // toByteArray returns a private copy, so wrapping it is safe.
        return UnsafeByteOperations.unsafeWrap(blob.toByteArray());
    }

    public static Blob decode(ByteString bytes) {
        return Blob.copyOf(bytes.toByteArray());
    }
}
