package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Flips a bit in a map output, which must then be recomputed, or in the log of a stopped master, which must then refuse
 * to start.
 */
final class CorruptInjector implements FaultInjector {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ProcessCluster cluster;

    CorruptInjector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) throws IOException {
        Random random = fault.random();
        Optional<String> worker = roles.worker(random);
        if (random.nextInt(3) > 0 && worker.isPresent()) {
            return mapOutput(worker.get(), random);
        }
        return log(roles.master(random), random);
    }

    private Optional<Injection> mapOutput(String worker, Random random) throws IOException {
        List<Path> runs = files(cluster.home(worker), ".run");
        if (runs.isEmpty()) {
            return Optional.empty();
        }
        Path run = runs.get(random.nextInt(runs.size()));
        if (!flip(run, Files.size(run), random)) {
            return Optional.empty();
        }
        return Optional.of(new ActiveFault(
                "a bit of " + cluster.directory().relativize(run) + " is flipped",
                Impact.NONE.alsoTouching(List.of(worker)),
                () -> {}));
    }

    private Optional<Injection> log(String master, Random random) throws IOException {
        cluster.kill(master);
        List<Path> logs = files(cluster.home(master).resolve("raft"), "log_inprogress");
        if (logs.isEmpty()) {
            cluster.launch(master);
            return Optional.empty();
        }
        Path log = logs.get(0);
        byte[] before = Files.readAllBytes(log);
        int used = before.length;
        while (used > 0 && before[used - 1] == 0) {
            used--; // Skip the preallocated space, which is never read.
        }
        flip(log, used, random);
        cluster.launch(master);
        return Optional.of(new ActiveFault(
                        "a bit of the log of " + master + " is flipped while it is down", Impact.on(master), () -> {
                            Files.write(log, before); // Like restoring an up-to-date backup.
                            cluster.launch(master);
                        })
                .withReactionCheck(() -> cluster.awaitEnd(master, TIMEOUT)
                        ? Optional.empty()
                        : Optional.of(master + " started although its log is corrupt: it must refuse to start")));
    }

    /** Flips one bit. Returns false if the file has been deleted in the meantime. */
    private static boolean flip(Path path, long within, Random random) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            if (file.length() == 0) {
                return false;
            }
            long at = Math.floorMod(random.nextLong(), Math.max(1, Math.min(within, file.length())));
            file.seek(at);
            int value = file.read();
            file.seek(at);
            file.write(value ^ (1 << random.nextInt(8)));
            return true;
        } catch (FileNotFoundException e) {
            return false;
        }
    }

    private static List<Path> files(Path directory, String mark) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().contains(mark) && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException | UncheckedIOException e) {
            return List.of(); // A job's files were deleted during the scan.
        }
    }
}
