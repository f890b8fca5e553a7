package dev.jangada.chaos.mix;

import dev.jangada.chaos.check.Expectation.OutputCheck;
import dev.jangada.client.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** A random link graph as input for PageRank, which also computes the expected ranks. Immutable. */
public final class LinkGraph {
    private static final int MAX_LINKS = 8;
    private static final double DAMPING = 0.85;

    /** For each page, the pages that it links to; at least one. */
    private final int[][] links;

    private LinkGraph(int[][] links) {
        this.links = links;
    }

    /** Writes a graph, in about 80 bytes for each page. */
    public static LinkGraph write(Path file, int pages, Random random) throws IOException {
        int[][] links = new int[pages][];
        StringBuilder text = new StringBuilder();
        for (int page = 0; page < pages; page++) {
            links[page] = random.ints(1 + random.nextInt(MAX_LINKS), 0, pages).toArray();
            for (int target : links[page]) {
                text.append(name(page)).append('\t').append(name(target)).append('\n');
            }
        }
        Files.writeString(file, text);
        return new LinkGraph(links);
    }

    private static String name(int page) {
        return "page" + page;
    }

    /**
     * Returns a PageRank job with a fixed number of iterations, without input and output. It has two steps per
     * iteration, plus three.
     */
    public static Job pageRank(int rounds, int reducers) {
        return Job.builtIn("pagerank")
                .arg("iterations", String.valueOf(rounds))
                .arg("tolerance", "0")
                .reducers(reducers);
    }

    /** Returns a check that compares the output of {@link #pageRank} with a sequential computation. */
    public OutputCheck ranksAfter(int rounds) {
        double[] ranks = new double[links.length];
        Arrays.fill(ranks, 1);
        for (int round = 0; round < rounds; round++) {
            double[] next = new double[links.length];
            Arrays.fill(next, 1 - DAMPING);
            for (int page = 0; page < links.length; page++) {
                for (int target : links[page]) {
                    next[target] += DAMPING * ranks[page] / links[page].length;
                }
            }
            ranks = next;
        }
        Map<String, Double> expected = new TreeMap<>();
        for (int page = 0; page < links.length; page++) {
            expected.put(name(page), ranks[page]);
        }
        return OutputChecks.fractions(expected);
    }
}
