package dev.jangada.worker.local;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The layout of one job's files on a worker, in one epoch.
 *
 * @param path the job's directory
 */
public record JobDirectory(Path path) {

    /**
     * Returns the directory of a job on a worker.
     *
     * @param worker the directory of this or another worker
     * @throws IllegalArgumentException if the job id is not safe in a path
     */
    public static JobDirectory of(Path worker, long epoch, String job) {
        return new JobDirectory(epoch(worker, epoch).resolve(AttemptNames.checkJob(job)));
    }

    /** Returns the path of a map attempt's output on the worker that holds it. */
    public static Path mapOutput(Path worker, WorkerToken holder, AttemptRef map) {
        return of(worker, holder.getEpoch(), map.getJob()).mapOutput(map);
    }

    static Path epoch(Path worker, long epoch) {
        return worker.resolve(WorkerDirectory.EPOCHS).resolve(Long.toUnsignedString(epoch));
    }

    /** Returns the path of a map attempt's finished output. */
    public Path mapOutput(AttemptRef map) {
        return path.resolve("out").resolve(AttemptNames.fileName(map) + ".run");
    }

    /** Creates a scratch directory for one attempt. */
    public Path makeWork(AttemptRef attempt) throws IOException {
        return Files.createDirectories(path.resolve("work").resolve(AttemptNames.fileName(attempt)));
    }

    /** Returns the directory into which the job's shipped files are unpacked. Each resume has a new version. */
    public Path shippedFiles(int version) {
        return path.resolve("files-" + version);
    }

    /** Creates the directory in which a plugin that runs the job's tasks keeps its files. */
    public Path makeRuntime() throws IOException {
        return Files.createDirectories(path.resolve("runtime"));
    }

    /** Returns the file in which an attempt stores its current record. */
    public Path mark(AttemptRef attempt) {
        return path.resolve("marks").resolve(AttemptNames.fileName(attempt));
    }

    /** Creates a shared scratch directory for attempts that write no local files. */
    public Path makeIdleWork() throws IOException {
        Path idle = path.resolve("work").resolve("none");
        return Files.isDirectory(idle) ? idle : Files.createDirectories(idle);
    }

    /** Moves a finished map output to its final path. */
    public Path keep(Path runFile, AttemptRef map) throws IOException {
        Path kept = mapOutput(map);
        Files.createDirectories(path.resolve("out"));
        return Files.move(runFile, kept);
    }

    /** Creates a link from a map output's final path to its file in memory or on another disk. */
    public void link(Path runFile, AttemptRef map) throws IOException {
        Files.createDirectories(path.resolve("out"));
        Files.createSymbolicLink(mapOutput(map), runFile);
    }
}
