package dev.jangada.protocol;

import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.WorkerToken;

/** Packs the map outputs of one holder, so that a worker hears of 100,000 of them in some 200 KB. */
public final class HeldOutputsCodec {
    private HeldOutputsCodec() {}

    /** Takes outputs one by one. */
    public interface Outputs {
        /** The output of this attempt of a map. */
        void add(int map, int attemptNumber);
    }

    /** Packs outputs that are added in the order of their maps. Not thread-safe. */
    public static final class Encoder implements Outputs {
        private final HeldOutputs.Builder held = HeldOutputs.newBuilder();
        private int last;
        private boolean isFirstTry = true;

        /** Outputs that {@code holder} keeps. */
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

        /** All that was added. */
        public HeldOutputs encode() {
            return isFirstTry ? held.clone().clearAttemptNumbers().build() : held.build();
        }
    }

    /**
     * Gives what was packed to {@code outputs}.
     *
     * @throws IllegalArgumentException when it can't have been packed here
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
