package dev.jangada.benchmarks.support;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;

/** Generates text and sort inputs. The output depends only on the seed and the size. */
public final class DataGenerator {
    /** The vocabulary size, comparable to a large natural-language corpus. */
    private static final int VOCABULARY = 200_000;
    /** Exponent of Zipf's law for natural text (Zipf 1949; about 1). */
    private static final double EXPONENT = 1.0;

    private static final long PART_STEP = 1_000_003;
    private static final int WORDS_PER_LINE = 12;
    /** Includes the trailing space. */
    private static final int LONGEST_WORD = 16;

    private static final int RECORD_BYTES = 100;
    private static final int KEY_BYTES = 10;
    private static final int BUFFER_BYTES = 1 << 20;

    private DataGenerator() {}

    /** Writes at least {@code bytes} bytes of complete lines with Zipf-distributed words. */
    public static void text(Path file, long bytes, long seed) throws IOException {
        new Texts(seed).write(file, bytes, 0);
    }

    /** Generates several texts that share one vocabulary. Not thread-safe. */
    public static final class Texts {
        private final long seed;
        private final byte[][] words;
        private final ZipfSampler sampler;
        private final byte[] line = new byte[WORDS_PER_LINE * LONGEST_WORD];

        /** Creates the vocabulary for {@code seed}. */
        public Texts(long seed) {
            this.seed = seed;
            this.words = vocabulary(new SplittableRandom(seed));
            this.sampler = new ZipfSampler(words.length);
        }

        /** Writes lines of Zipf-distributed words. Each value of {@code part} gives a different text. */
        public void write(Path file, long bytes, int part) throws IOException {
            SplittableRandom random = new SplittableRandom(seed + part * PART_STEP + 1);
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
                for (long written = 0; written < bytes; ) {
                    int length = makeLine(random);
                    out.write(line, 0, length);
                    written += length;
                }
            }
        }

        private int makeLine(SplittableRandom random) {
            int length = 0;
            for (int i = 0; i < WORDS_PER_LINE; i++) {
                byte[] word = words[sampler.next(random)];
                System.arraycopy(word, 0, line, length, word.length);
                length += word.length;
                line[length++] = (byte) (i + 1 < WORDS_PER_LINE ? ' ' : '\n');
            }
            return length;
        }
    }

    /** Writes {@code count} TeraSort-style records of 100 bytes: a random printable 10-byte key, filler and LF. */
    public static void records(Path file, long count, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        byte[] record = new byte[RECORD_BYTES];
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
            for (long n = 0; n < count; n++) {
                for (int i = 0; i < KEY_BYTES; i++) {
                    record[i] = (byte) (' ' + random.nextInt(95));
                }
                byte[] number = String.format(" %020d ", n).getBytes(StandardCharsets.US_ASCII);
                System.arraycopy(number, 0, record, KEY_BYTES, number.length);
                Arrays.fill(record, KEY_BYTES + number.length, RECORD_BYTES - 1, (byte) ('A' + n % 26));
                record[RECORD_BYTES - 1] = '\n';
                out.write(record);
            }
        }
    }

    private static byte[][] vocabulary(SplittableRandom random) {
        byte[][] words = new byte[VOCABULARY][];
        for (int i = 0; i < words.length; i++) {
            // Frequent words are short. The length starts at two to four letters and grows with the logarithm of the
            // rank.
            int length = 2 + random.nextInt(3) + (int) (Math.log10(i + 1.0) * 1.5);
            byte[] word = new byte[length];
            for (int k = 0; k < length; k++) {
                word[k] = (byte) ('a' + random.nextInt(26));
            }
            words[i] = word;
        }
        return words;
    }

    /** Samples ranks from a Zipf distribution, using a guide table to narrow the search (Chen and Asau, 1974). */
    private static final class ZipfSampler {
        private static final int GUIDES = 1 << 17;

        private final double[] cumulative;
        private final int[] guides = new int[GUIDES + 2];

        ZipfSampler(int size) {
            cumulative = new double[size];
            double sum = 0;
            for (int i = 0; i < size; i++) {
                sum += 1 / Math.pow(i + 1.0, EXPONENT);
                cumulative[i] = sum;
            }
            int rank = 0;
            for (int guide = 0; guide < guides.length; guide++) {
                while (rank < size && cumulative[rank] < sum * guide / GUIDES) {
                    rank++;
                }
                guides[guide] = rank;
            }
        }

        int next(SplittableRandom random) {
            double share = random.nextDouble();
            double at = share * cumulative[cumulative.length - 1];
            int guide = (int) (share * GUIDES);
            int from = Math.max(0, guides[guide] - 1); // Widen the range to allow for rounding.
            int to = Math.min(cumulative.length, guides[guide + 1] + 2);
            int found = Arrays.binarySearch(cumulative, from, to, at);
            return found >= 0 ? found : Math.min(-found - 1, cumulative.length - 1);
        }
    }
}
