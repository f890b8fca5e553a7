package dev.jangada.benchmarks.support;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Generates tab-separated inputs. The output depends only on the seed and the number of rows. */
public final class TableGenerator {
    private static final int COUNTRIES = 200;
    private static final int URLS = 100_000;
    /** The length of the period that contains all visits, in seconds. */
    private static final int PERIOD = 10_000_000;

    private static final long BEGIN = 1_700_000_000;
    /** The average number of visits per user, and of links per page. */
    private static final int FAN_OUT = 10;

    private static final int CENTRES = 10;
    /** The approximate extent of the points in each dimension. */
    private static final double AREA = 1_000;

    private TableGenerator() {}

    /** Writes {@code visits.tsv} (user, URL, time) and {@code users.tsv} (name, country). */
    public static void visits(Path directory, long visits, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        long users = Math.max(1, visits / FAN_OUT);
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

    /** Writes {@code links.tsv} (source page, target page). */
    public static void links(Path directory, long links, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        long pages = Math.max(1, links / FAN_OUT);
        try (BufferedWriter out = writer(directory.resolve("links.tsv"))) {
            for (long i = 0; i < links; i++) {
                out.write("p" + random.nextLong(pages) + "\tp" + random.nextLong(pages) + "\n");
            }
        }
    }

    /**
     * Writes clustered points to {@code points.tsv} (x, y) and random initial centres to {@code centres.tsv} (name, x,
     * y).
     */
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
