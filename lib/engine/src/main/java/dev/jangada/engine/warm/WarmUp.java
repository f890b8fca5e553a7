package dev.jangada.engine.warm;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.FixedLength;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.SequentialJob;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.storage.memory.InMemoryStorage;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.LocalDate;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Runs small jobs in an idle executor JVM, so that the JIT compiler has compiled the engine's hot paths before the
 * first real job. The jobs cover reading, tokenizing, aggregating, sorting, merging, joins, loops, writing and
 * decryption. The warm-up takes several seconds of CPU time.
 */
public final class WarmUp {
    private static final int ROUNDS = 8;
    private static final int TEXT_BYTES = 4 << 20;
    private static final int RECORDS = 20_000;
    private static final int RECORD_BYTES = 100;
    private static final int KEY_BYTES = 10;
    private static final int WORDS = 20_000;
    private static final int LINKS = 30_000;
    private static final int PAGES = 10_000;
    private static final int PARTITIONS = 3;
    private static final int TLS_RECORDS = 3_000;
    private static final int TLS_RECORD_BYTES = 256;
    // The parameters of TLS_AES_256_GCM_SHA384 (RFC 8446).
    private static final int AES_KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final long MEMORY = 64L << 20;

    private final Path directory;
    private final CancellationCheck check;

    private WarmUp(Path directory, BooleanSupplier shouldContinue) {
        this.directory = directory;
        this.check = () -> {
            if (!shouldContinue.getAsBoolean()) {
                throw new TaskCancelledException("the warm-up was stopped");
            }
        };
    }

    /**
     * Runs the warm-up in the calling thread until it is complete or stopped.
     *
     * @param directory the directory for temporary run files
     * @param shouldContinue polled often; the warm-up stops when it returns false
     * @throws TaskException if the engine fails; the caller may ignore this
     */
    public static void run(Path directory, BooleanSupplier shouldContinue) throws IOException, TaskException {
        WarmUp warmUp = new WarmUp(directory, shouldContinue);
        InMemoryStorage text = new InMemoryStorage().with("input", text());
        InMemoryStorage records = new InMemoryStorage().with("input", records());
        try {
            InMemoryStorage links = new InMemoryStorage().with("input", links());
            for (int round = 0; round < ROUNDS; round++) {
                warmUp.job(WarmUp::countWords, text);
                warmUp.job(WarmUp::sortRecords, records);
                warmUp.job(WarmUp::countWords, text);
                warmUp.job(WarmUp::countStrings, text);
                warmUp.job(WarmUp::rankPages, links);
                warmUp.job(WarmUp::report, links);
                warmUp.decrypt();
            }
        } catch (TaskCancelledException e) {
            // Cancellation is a normal way to end the warm-up.
        }
    }

    private static void countWords(JobBuilder job) {
        job.read(Text.utf8())
                .flatMapToPairs(Type.TEXT, Type.LONG, (line, out) -> {
                    for (Utf8 word : line.words()) {
                        out.emit(word, 1);
                    }
                })
                .sum()
                .writeText();
    }

    private static void countStrings(JobBuilder job) {
        job.read(Text.utf8())
                .flatMapToPairs(Type.STRING, Type.LONG, (line, out) -> {
                    for (String word : line.toString().split(" ")) {
                        out.emit(word, 1);
                    }
                })
                .sum()
                .writeText();
    }

    private static void sortRecords(JobBuilder job) {
        job.read(FixedLength.of(RECORD_BYTES))
                .flatMapToPairs(Type.TEXT, Type.TEXT, (bytes, out) -> out.emit(bytes.slice(0, KEY_BYTES), bytes))
                .sortByKey()
                .values()
                .write(FixedLength.output());
    }

    record Link(String from, String to, double weight) {}

    /** Exercises joins, sums and a loop. */
    private static void rankPages(JobBuilder job) {
        DataSet<Link> links = job.read(Tsv.of(Link.class));
        KeyedDataSet<String, Link> byPage = links.keyBy(Link::from).first();
        links.keyBy(Link::to)
                .join(byPage)
                .map((link, other) -> new Link(other.to(), link.from(), link.weight()))
                .values()
                .keyBy(Link::from)
                .mapValues(Link::weight)
                .sum()
                .iterate(2, (ranks, round) -> {
                    KeyedDataSet<String, Double> given = byPage.join(ranks)
                            .map((link, rank) -> new Link(link.to(), link.from(), rank))
                            .values()
                            .keyBy(Link::from)
                            .mapValues(Link::weight)
                            .sum();
                    return ranks.leftJoin(given).map((old, sum) -> old / 2 + sum.orElse(0.0));
                })
                .writeText();
    }

    record Sale(long id, LocalDate day, BigDecimal price) {}

    record Total(long id, BigDecimal revenue, long sales) {}

    /** Exercises the types and operators of a typical query: decimals, dates, a broadcast join and aggregates. */
    private static void report(JobBuilder job) {
        DataSet<Sale> sales = job.read(Tsv.of(Link.class)).map(link -> {
            long id = link.from().hashCode();
            return new Sale(
                    id,
                    LocalDate.ofEpochDay(id % PAGES),
                    BigDecimal.valueOf(link.to().hashCode() % PAGES, 2));
        });
        sales.semiJoin(sales.filter(sale -> sale.id() % 2 == 0), Sale::id, Sale::id)
                .keyBy(Sale::id)
                .aggregate(Total.class, all -> all.sum(Sale::price).count())
                .orderBy(by -> by.desc(Total::revenue))
                .writeText();
    }

    /**
     * Exercises the cipher of a shuffle with TLS. The JVM uses the processor's AES instructions only in compiled code,
     * which it produces after thousands of calls. Short messages get there sooner.
     */
    private void decrypt() throws TaskException {
        SecretKey key = new SecretKeySpec(new byte[AES_KEY_BYTES], "AES");
        ByteBuffer nonce = ByteBuffer.allocate(NONCE_BYTES);
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            for (int i = 0; i < TLS_RECORDS; i++) {
                check.check();
                GCMParameterSpec parameters =
                        new GCMParameterSpec(TAG_BITS, nonce.putInt(0, i).array());
                cipher.init(Cipher.ENCRYPT_MODE, key, parameters);
                ByteBuffer record = ByteBuffer.wrap(cipher.doFinal(new byte[TLS_RECORD_BYTES]));
                cipher.init(Cipher.DECRYPT_MODE, key, parameters);
                cipher.doFinal(record.duplicate(), record);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES in GCM mode", e);
        }
    }

    private static byte[] links() {
        SplittableRandom random = new SplittableRandom(3);
        StringBuilder links = new StringBuilder();
        for (int i = 0; i < LINKS; i++) {
            links.append("page").append(random.nextInt(PAGES)).append("\tpage").append(random.nextInt(PAGES));
            links.append('\t').append(random.nextDouble()).append('\n');
        }
        return links.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Generates text with a skewed word distribution, like natural language. */
    private static byte[] text() {
        SplittableRandom random = new SplittableRandom(1);
        byte[][] words = new byte[WORDS][];
        for (int i = 0; i < WORDS; i++) {
            byte[] word = new byte[2 + random.nextInt(9)];
            for (int k = 0; k < word.length; k++) {
                word[k] = (byte) ('a' + random.nextInt(26));
            }
            words[i] = word;
        }
        byte[] text = new byte[TEXT_BYTES];
        int at = 0;
        for (int n = 1; ; n++) {
            double place = random.nextDouble();
            byte[] word = words[(int) (place * place * place * WORDS)];
            if (at + word.length + 1 > text.length) {
                return text;
            }
            System.arraycopy(word, 0, text, at, word.length);
            at += word.length;
            text[at++] = (byte) (n % 12 == 0 ? '\n' : ' ');
        }
    }

    private static byte[] records() {
        byte[] records = new byte[RECORDS * RECORD_BYTES];
        new SplittableRandom(2).nextBytes(records);
        return records;
    }

    private void job(JobDefinition definition, InMemoryStorage storage) throws IOException, TaskException {
        SplitRequest request = new SplitRequest(List.of(new InputPattern("*", "*")), PARTITIONS, 1 << 20, 1);
        TaskEnvironment environment =
                new TaskEnvironment(directory, MEMORY, storage, storage.area(), ProgressSink.NONE, check);
        new SequentialJob(environment, request, UnaryOperator.identity())
                .run(() -> JobGraph.of(definition, Arguments.none()));
    }
}
