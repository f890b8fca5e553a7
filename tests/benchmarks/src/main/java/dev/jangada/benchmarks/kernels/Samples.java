package dev.jangada.benchmarks.kernels;

import dev.jangada.benchmarks.support.DataGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Small inputs of the kind that whole jobs are measured with. */
final class Samples {
    static final int RECORD_BYTES = 100;
    static final int KEY_BYTES = 10;

    private static final long SEED = 1;

    private Samples() {}

    /** Records with random keys, one after the other. */
    static byte[] records(int count) throws IOException {
        return made(file -> DataGenerator.records(file, count, SEED));
    }

    /** Lines of words drawn by Zipf's law. */
    static byte[] text(int bytes) throws IOException {
        return made(file -> DataGenerator.text(file, bytes, SEED));
    }

    private interface Generator {
        void write(Path file) throws IOException;
    }

    private static byte[] made(Generator generator) throws IOException {
        Path file = Files.createTempFile("jangada-kernel", ".sample");
        try {
            generator.write(file);
            return Files.readAllBytes(file);
        } finally {
            Files.delete(file);
        }
    }
}
