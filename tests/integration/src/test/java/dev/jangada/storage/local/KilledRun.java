package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Leaves an output in the state in which a run that was killed while it published has left it. */
public final class KilledRun {

    /** After how many steps of a publication a run can be killed. */
    public static final int STEPS = PublishStep.values().length - 1;

    private KilledRun() {}

    /** A run of a cluster that lived in one process, and died with it. */
    public static JobIdentity embedded(String job) {
        String cluster = "embedded-" + UUID.randomUUID();
        return new JobIdentity(cluster, cluster, job);
    }

    /** Another job in that life of a cluster in which an output was written. */
    public static JobIdentity inTheLifeOf(Path output, String job) throws IOException {
        JobIdentity writer = ManifestJson.ownerOf(output).orElseThrow();
        return new JobIdentity(writer.cluster(), writer.incarnation(), job);
    }

    /** A job in a life that the cluster of that output had between two losses. */
    public static JobIdentity inAnotherLifeOf(Path output, String job) throws IOException {
        return new JobIdentity(inTheLifeOf(output, job).cluster(), "between", job);
    }

    /**
     * Publishes parts with one line each until the run is killed, every other one in an output of its own.
     *
     * @param step when, from 0
     * @return whether the output was published by then
     */
    public static boolean leave(Path output, JobIdentity job, int step, List<String> lines) throws IOException {
        PublishStep last = List.of(PublishStep.values()).get(step);
        ProcessLocks.clusterStarted(job.cluster());
        try {
            OutputArea area = new LocalOutputArea(OutputLayout.of(output, output.toString(), job), done -> {
                if (done == last) {
                    throw new Killed();
                }
            });
            area.prepare(true);
            List<PartSummary> parts = IntStream.range(0, lines.size())
                    .mapToObj(part -> write(area, part, lines.get(part)))
                    .toList();
            area.publish(new Manifest(job, "killed", parts));
        } catch (Killed e) {
            return last.compareTo(PublishStep.RENAMED) >= 0;
        } finally {
            ProcessLocks.clusterEnded(job.cluster());
        }
        return true;
    }

    private static PartSummary write(OutputArea area, int part, String line) {
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        String name = "part-r-%05d".formatted(part);
        if (part % 2 == 1) {
            try (PartFiles files = area.createFiles(name, 1)) {
                files.append("odd", 1, bytes, bytes.length);
                return files.commit();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
        try (PartWriter writer = area.createPart(name, 1)) {
            writer.write(bytes, 0, bytes.length);
            return writer.commit(1);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }
}
