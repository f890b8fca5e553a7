package dev.jangada.worker.shuffle;

import java.io.IOException;
import java.util.Optional;

/** Tests whether a worker's data port accepts connections. */
final class DataPortProbe {

    static final int TIMEOUT_MILLIS = 500;

    private DataPortProbe() {}

    /** Returns why connecting failed, or empty if it succeeded. */
    static Optional<String> failure(String address) {
        try {
            ShuffleConnection.open(address, TIMEOUT_MILLIS).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(address + ": " + e.getMessage());
        }
    }
}
