package dev.jangada.benchmarks.kernels;

import dev.jangada.benchmarks.support.DataGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Generates small in-memory samples of the benchmark inputs. */
final class Samples {
    static final int RECORD_BYTES = 100;
    static final int KEY_BYTES = 10;

    private static final long SEED = 1;

    private Samples() {}

    /** Returns consecutive records with random keys. */
    static byte[] records(int count) throws IOException {
        return generate(file -> DataGenerator.records(file, count, SEED));
    }

    /** Returns lines of Zipf-distributed words. */
    static byte[] text(int bytes) throws IOException {
        return generate(file -> DataGenerator.text(file, bytes, SEED));
    }

    private interface Generator {
        void write(Path file) throws IOException;
    }

    private static byte[] generate(Generator generator) throws IOException {
        Path file = Files.createTempFile("jangada-kernel", ".sample");
        try {
            generator.write(file);
            return Files.readAllBytes(file);
        } finally {
            Files.delete(file);
        }
    }
}
