package dev.jangada.worker.shuffle;

import java.io.IOException;
import java.util.Optional;

/** Finds out whether the data port of a holder can be reached at all. */
final class DataPortProbe {

    static final int TIMEOUT_MILLIS = 500;

    private DataPortProbe() {}

    /** Why no connection can be made; empty if one can. */
    static Optional<String> failure(String address) {
        try {
            ShuffleConnection.open(address, TIMEOUT_MILLIS).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(address + ": " + e.getMessage());
        }
    }
}
