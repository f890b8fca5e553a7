package dev.jangada.benchmarks.support;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Makes lines of columns that depend on their seed and number only. */
public final class TableGenerator {
    private static final int COUNTRIES = 200;
    private static final int URLS = 100_000;
    /** The seconds in which all visits are, and when these begin. */
    private static final int PERIOD = 10_000_000;

    private static final long BEGIN = 1_700_000_000;
    /** How many visits a user makes, and how many links a page has, on average. */
    private static final int EACH = 10;

    private static final int CENTRES = 10;
    /** How far points may be from each other, about, in each direction. */
    private static final double AREA = 1_000;

    private TableGenerator() {}

    /** Writes {@code visits.tsv}, of user, URL and time, and {@code users.tsv}, of name and country. */
    public static void visits(Path directory, long visits, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        long users = Math.max(1, visits / EACH);
        try (BufferedWriter out = writer(directory.resolve("visits.tsv"))) {
            for (long i = 0; i < visits; i++) {
                long time = BEGIN + random.nextInt(PERIOD);
                out.write("u" + random.nextLong(users) + "\t/p" + random.nextInt(URLS) + "\t" + time + "\n");
            }
        }
        try (BufferedWriter out = writer(directory.resolve("users.tsv"))) {
            for (long i = 0; i < users; i++) {
                out.write("u" + i + "\tC" + random.nextInt(COUNTRIES) + "\n");
            }
        }
    }

    /** Writes {@code links.tsv}, of two pages each. */
    public static void links(Path directory, long links, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        long pages = Math.max(1, links / EACH);
        try (BufferedWriter out = writer(directory.resolve("links.tsv"))) {
            for (long i = 0; i < links; i++) {
                out.write("p" + random.nextLong(pages) + "\tp" + random.nextLong(pages) + "\n");
            }
        }
    }

    /** Writes {@code points.tsv}, of x and y, around as many places as there are centres in {@code centres.tsv}, of name, x and y. */
    public static void points(Path directory, long points, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        double[] x = new double[CENTRES];
        double[] y = new double[CENTRES];
        try (BufferedWriter out = writer(directory.resolve("centres.tsv"))) {
            for (int i = 0; i < CENTRES; i++) {
                x[i] = random.nextDouble(AREA);
                y[i] = random.nextDouble(AREA);
                out.write("c" + i + "\t" + random.nextDouble(AREA) + "\t" + random.nextDouble(AREA) + "\n");
            }
        }
        try (BufferedWriter out = writer(directory.resolve("points.tsv"))) {
            for (long i = 0; i < points; i++) {
                int near = random.nextInt(CENTRES);
                double away = random.nextDouble(AREA / 4);
                double angle = random.nextDouble(2 * Math.PI);
                out.write((x[near] + away * Math.cos(angle)) + "\t" + (y[near] + away * Math.sin(angle)) + "\n");
            }
        }
    }

    private static BufferedWriter writer(Path file) throws IOException {
        return Files.newBufferedWriter(file, StandardCharsets.US_ASCII);
    }
}
