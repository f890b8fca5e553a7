package dev.jangada.benchmarks.suite;

import dev.jangada.benchmarks.support.DataGenerator;
import dev.jangada.benchmarks.support.TableGenerator;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Generates the input files of the workloads.
 *
 * <p>The text (four files), the 100-byte records (one file) and the documents (1 MB each) each have the requested size.
 * For each requested megabyte, there are also 10,000 visits, 10,000 links, 5,000 points, and 40 articles of about 1,000
 * words.
 */
final class Inputs {
    static final long SEED = 1;
    /** The number of iterations of the iterative workloads. */
    static final int ITERATIONS = 10;

    private static final int TEXT_FILES = 4;
    private static final int RECORD_BYTES = 100;
    private static final long MEGABYTE = 1_000_000;
    private static final long LINES_PER_MEGABYTE = 10_000;
    private static final long ARTICLES_PER_MEGABYTE = 40;
    private static final long ARTICLE_BYTES = 6_000;

    private final Path directory;
    private final long megabytes;

    /** Creates a generator that stores its files in {@code directory}. */
    Inputs(Path directory, long megabytes) {
        this.directory = directory;
        this.megabytes = megabytes;
    }

    /** Returns a word that occurs in few lines of the text. */
    static String rareWord() {
        return DataGenerator.rareWord(SEED);
    }

    /** Returns the directory of an input, generating it on first use. */
    Path path(Workload.Input kind) throws IOException {
        Path path = directory.resolve(kind.name().toLowerCase(Locale.ROOT));
        if (!Files.exists(path)) {
            Path unfinished = directory.resolve("unfinished");
            FileTrees.delete(unfinished);
            make(kind, Files.createDirectories(unfinished));
            Files.move(unfinished, path);
        }
        return path;
    }

    /**
     * Reads an input into the page cache. The kernel may evict idle pages (DAMON does after a minute), which would
     * penalize whichever command runs next.
     */
    static void warm(Path input) throws IOException {
        try (Stream<Path> files = Files.walk(input)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, OutputStream.nullOutputStream());
            }
        }
    }

    private void make(Workload.Input kind, Path at) throws IOException {
        DataGenerator.Texts texts = new DataGenerator.Texts(SEED);
        switch (kind) {
            case TEXT -> {
                for (int i = 0; i < TEXT_FILES; i++) {
                    texts.write(at.resolve("text-" + i), megabytes * MEGABYTE / TEXT_FILES, i);
                }
            }
            case RECORDS -> DataGenerator.records(at.resolve("records"), megabytes * MEGABYTE / RECORD_BYTES, SEED);
            case VISITS -> TableGenerator.visits(at, megabytes * LINES_PER_MEGABYTE, SEED);
            case LINKS -> TableGenerator.links(at, megabytes * LINES_PER_MEGABYTE, SEED);
            case POINTS -> TableGenerator.points(at, megabytes * LINES_PER_MEGABYTE / 2, SEED);
            case ARTICLES -> {
                for (int i = 0; i < megabytes * ARTICLES_PER_MEGABYTE; i++) {
                    texts.write(at.resolve(String.format("%06d", i)), ARTICLE_BYTES, i);
                }
            }
            case DOCUMENTS -> {
                for (int i = 0; i < megabytes; i++) {
                    texts.write(at.resolve(String.format("doc-%05d", i)), MEGABYTE, TEXT_FILES + i);
                }
            }
        }
    }
}
