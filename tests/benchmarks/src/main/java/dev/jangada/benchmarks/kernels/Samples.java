package dev.jangada.benchmarks.kernels;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;

/** Generates the text and sort inputs of the kernels. The output depends only on the size. */
final class Samples {
    /** The vocabulary size, comparable to a large natural-language corpus. */
    private static final int VOCABULARY = 200_000;
    /** Exponent of Zipf's law for natural text (Zipf 1949; about 1). */
    private static final double EXPONENT = 1.0;

    private static final int WORDS_PER_LINE = 12;

    private static final long SEED = 1;

    static final int RECORD_BYTES = 100;
    static final int KEY_BYTES = 10;

    private Samples() {}

    /** Returns at least {@code bytes} bytes of complete lines with Zipf-distributed words. */
    static byte[] text(int bytes) {
        byte[][] words = vocabulary(new SplittableRandom(SEED));
        double[] cumulative = new double[VOCABULARY];
        Arrays.setAll(cumulative, rank -> 1 / Math.pow(rank + 1.0, EXPONENT));
        for (int rank = 1; rank < VOCABULARY; rank++) {
            cumulative[rank] += cumulative[rank - 1];
        }
        SplittableRandom random = new SplittableRandom(SEED + 1);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        while (text.size() < bytes) {
            for (int i = 0; i < WORDS_PER_LINE; i++) {
                int found = Arrays.binarySearch(cumulative, random.nextDouble() * cumulative[VOCABULARY - 1]);
                text.writeBytes(words[found >= 0 ? found : -found - 1]);
                text.write(i + 1 < WORDS_PER_LINE ? ' ' : '\n');
            }
        }
        return text.toByteArray();
    }

    /** Returns {@code count} TeraSort-style records of 100 bytes: a random printable 10-byte key, filler and LF. */
    static byte[] records(int count) {
        SplittableRandom random = new SplittableRandom(SEED);
        StringBuilder records = new StringBuilder();
        for (int n = 0; n < count; n++) {
            for (int i = 0; i < KEY_BYTES; i++) {
                records.append((char) (' ' + random.nextInt(95)));
            }
            String number = String.format(" %020d ", n);
            String filler = Character.toString('A' + n % 26).repeat(RECORD_BYTES - KEY_BYTES - number.length() - 1);
            records.append(number).append(filler).append('\n');
        }
        return records.toString().getBytes(StandardCharsets.US_ASCII);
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
}
