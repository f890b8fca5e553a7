package dev.jangada.protocol;

import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.WorkerToken;

/** Delta-encodes the list of map outputs on one worker. A list of 100,000 outputs takes about 200 KB. */
public final class HeldOutputsCodec {
    /** The address of a holder that no longer exists. */
    public static final String NO_ADDRESS = "0.0.0.0:0";

    private HeldOutputsCodec() {}

    /** Receives map outputs one at a time. */
    public interface Outputs {
        /** Adds the output of one attempt of a map task. */
        void add(int map, int attemptNumber);
    }

    /** Encodes outputs, which must be added in ascending map order. Not thread-safe. */
    public static final class Encoder implements Outputs {
        private final HeldOutputs.Builder held = HeldOutputs.newBuilder();
        private int last;
        private boolean isFirstTry = true;

        /** Creates an encoder for the outputs on {@code holder}. */
        public Encoder(WorkerToken holder) {
            held.setHolder(holder);
        }

        @Override
        public void add(int map, int attemptNumber) {
            if (map < last) {
                throw new IllegalArgumentException("map " + map + " is added after map " + last);
            }
            held.addMaps(map - last);
            held.addAttemptNumbers(attemptNumber);
            isFirstTry &= attemptNumber == 0;
            last = map;
        }

        /** Returns the encoded outputs. */
        public HeldOutputs encode() {
            return isFirstTry ? held.clone().clearAttemptNumbers().build() : held.build();
        }
    }

    /**
     * Decodes {@code held} and passes each output to {@code outputs}.
     *
     * @throws IllegalArgumentException if the message is malformed
     */
    public static void decode(HeldOutputs held, Outputs outputs) {
        int numbers = held.getAttemptNumbersCount();
        if (numbers != 0 && numbers != held.getMapsCount()) {
            throw new IllegalArgumentException(
                    "a list of " + held.getMapsCount() + " map outputs has " + numbers + " attempt numbers");
        }
        int map = 0;
        for (int i = 0; i < held.getMapsCount(); i++) {
            map += held.getMaps(i);
            if (map < 0 || held.getMaps(i) < 0) {
                throw new IllegalArgumentException("a list of map outputs goes beyond the last possible map");
            }
            outputs.add(map, numbers == 0 ? 0 : held.getAttemptNumbers(i));
        }
    }
}
