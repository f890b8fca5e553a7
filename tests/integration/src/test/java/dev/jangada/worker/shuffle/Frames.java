package dev.jangada.worker.shuffle;

import dev.jangada.protocol.v1.FetchRequest;

/** Frames requests for tests that attack a data port. */
public final class Frames {
    private Frames() {}

    /** Returns the request as it is sent on the wire. */
    public static byte[] of(FetchRequest request) {
        return FrameHeader.frame(request);
    }
}
