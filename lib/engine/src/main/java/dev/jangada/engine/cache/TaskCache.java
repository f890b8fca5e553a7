package dev.jangada.engine.cache;

import dev.jangada.common.CacheReport.Miss;
import dev.jangada.common.CacheReport.Obstacle;
import dev.jangada.common.Checksums;
import dev.jangada.engine.cache.ChainCache.Lookup;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.source.Unit;
import dev.jangada.engine.source.UnitSource;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.AttemptReads;
import dev.jangada.planner.graph.UnitScope;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.usercode.loader.LibraryReads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Finds and stores the units of one attempt. Owned by the attempt's thread. */
public final class TaskCache {
    private static final int CHUNK_BYTES = 256 << 10;

    /** A storage that keeps failing would otherwise delay every unit by its retries. */
    private static final int MAX_FAILURES = 3;

    private final ChainCache cache;
    private final TaskEnvironment environment;
    private final Dependencies dependencies;
    private final Consumer<String> log;
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private int readFailures;
    private int writeFailures;
    private boolean hasLoggedRead;

    /**
     * The records of a unit, in a run file that the caller deletes.
     *
     * @param name the name of its entry, or an empty string without a cache
     * @param content a hash of the records, or an empty string if they cannot be identified
     */
    public record Result(RunFile run, Counters counters, String name, String content) {
        Result plus(SortedMap<String, Long> more) {
            return new Result(run, counters.plus(new Counters(more, new TreeMap<>())), name, content);
        }
    }

    /** Computes the current unit. */
    @FunctionalInterface
    public interface Computation {
        Result run() throws TaskException;
    }

    /**
     * Creates the cache of an attempt.
     *
     * @param graph the attempt's graph, which is bound at {@code cursor}
     * @param log takes the errors of the cache's storage, and the call of a library that keeps units out of it
     */
    public TaskCache(
            ChainCache cache, JobGraph graph, PlanCursor cursor, TaskEnvironment environment, Consumer<String> log) {
        this.cache = cache;
        this.environment = environment;
        this.dependencies = new Dependencies(graph, cursor, cache.chain().lines(), Optional.of(environment));
        this.log = log;
    }

    /** Returns the stored result of the current unit of a source, or else computes and stores it. */
    public Result resultOf(UnitSource source, Computation computation) throws IOException, TaskException {
        Unit unit = source.identity();
        Path copy = environment.workDirectory().resolve("cached.run");
        Lookup lookup = unit.content().isEmpty() ? Lookup.missed(Miss.NEW, "") : fetch(unit, copy);
        if (lookup.found().isPresent()) {
            CacheEntry entry = lookup.found().get().entry();
            AttemptReads.current().ifPresent(reads -> entry.dependencies().forEach(reads::add));
            return new Result(RunFile.open(copy), entry.counters(), entry.name(), entry.bodyDigest())
                    .plus(ChainCache.count(lookup));
        }
        SortedMap<String, Long> counters = ChainCache.count(lookup);
        long began = System.nanoTime();
        try (UnitScope scope = new UnitScope(!cache.chain().version().isEmpty())) {
            Result result = computation.run();
            CacheEntry entry = new CacheEntry(
                    cache.nameOf(unit),
                    unit.content(),
                    unit.columns(),
                    dependencies.of(scope),
                    result.counters(),
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began),
                    result.run().bytes(),
                    digest(result.run().path()));
            // The content of a file that has changed meanwhile may be neither the old nor the new one.
            boolean isIdentified =
                    !unit.content().isEmpty() && source.identity().equals(unit);
            Optional<Obstacle> obstacle = isIdentified ? obstacle(scope, result) : Optional.of(Obstacle.UNIDENTIFIED);
            if (obstacle.isEmpty() && !store(entry, result.run().path())) {
                obstacle = Optional.of(Obstacle.UNWRITABLE);
            }
            obstacle.ifPresent(reason -> counters.put(reason.counter(), 1L));
            return new Result(result.run(), result.counters(), entry.name(), entry.bodyDigest()).plus(counters);
        }
    }

    private Optional<Obstacle> obstacle(UnitScope scope, Result result) {
        if (result.counters().get(Counter.RECORDS_SKIPPED) > 0) {
            return Optional.of(Obstacle.SKIPPED);
        }
        Optional<String> read = LibraryReads.current().flatMap(LibraryReads::any);
        if (read.isPresent() && !scope.hasVersion()) {
            if (!hasLoggedRead) {
                log.accept("nothing is stored, because " + read.get());
            }
            hasLoggedRead = true;
            return Optional.of(Obstacle.LIBRARY);
        }
        return dependencies.hasUsedStore() ? Optional.of(Obstacle.STORE) : scope.obstacle();
    }

    /** Looks for an entry, and copies its run file if it is valid. */
    private Lookup fetch(Unit unit, Path copy) throws TaskException {
        if (readFailures >= MAX_FAILURES) {
            return Lookup.missed(Miss.DAMAGED, "");
        }
        try (ReadableFile file = cache.files().open(cache.nameOf(unit)).orElse(null)) {
            if (file == null) {
                return Lookup.missed(Miss.NEW, "");
            }
            file.expect(0, Integer.MAX_VALUE);
            Lookup lookup = cache.check(file, unit, dependencies);
            boolean isDamaged =
                    lookup.found().isPresent() && !copy(file, lookup.found().get(), copy);
            readFailures = 0;
            return isDamaged ? Lookup.missed(Miss.DAMAGED, "") : lookup;
        } catch (IOException e) {
            environment.cancellation().check();
            readFailures += e instanceof StorageException failure && failure.retryable() ? 1 : 0;
            log.accept(String.valueOf(e.getMessage()));
            return Lookup.missed(Miss.DAMAGED, "");
        }
    }

    private boolean copy(ReadableFile file, CacheEntry.Found found, Path copy) throws IOException, TaskException {
        MessageDigest hash = Checksums.sha256();
        try (OutputStream out = new DigestOutputStream(Files.newOutputStream(copy), hash)) {
            for (long done = 0; done < found.entry().bodyBytes(); done += chunk.length) {
                environment.cancellation().check();
                out.write(chunk, 0, file.readFully(found.bodyOffset() + done, chunk, 0, chunk.length));
            }
        }
        return HexFormat.of().formatHex(hash.digest()).equals(found.entry().bodyDigest());
    }

    private String digest(Path run) throws IOException {
        MessageDigest hash = Checksums.sha256();
        try (InputStream in = Files.newInputStream(run)) {
            for (int read = in.read(chunk); read > 0; read = in.read(chunk)) {
                hash.update(chunk, 0, read);
            }
        }
        return HexFormat.of().formatHex(hash.digest());
    }

    private boolean store(CacheEntry entry, Path run) throws TaskException {
        if (writeFailures >= MAX_FAILURES) {
            return false;
        }
        try (InputStream in = Files.newInputStream(run);
                StoredFiles.Writer writer = cache.files().create(entry.name())) {
            byte[] header = entry.encode();
            writer.write(header, 0, header.length);
            for (int read = in.read(chunk); read > 0; read = in.read(chunk)) {
                environment.cancellation().check();
                writer.write(chunk, 0, read);
            }
            writer.commit();
            writeFailures = 0;
            return true;
        } catch (IOException e) {
            environment.cancellation().check();
            writeFailures++;
            log.accept(String.valueOf(e.getMessage()));
            return false;
        }
    }
}
