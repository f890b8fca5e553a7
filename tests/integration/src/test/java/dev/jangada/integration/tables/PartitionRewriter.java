package dev.jangada.integration.tables;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.local.ProcessLocks;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Replaces an output again and again, as the jobs of an embedded cluster do, and prints a line after each time. The
 * arguments are the output, the number of times, and the files to publish as its parts.
 */
final class PartitionRewriter {

    private PartitionRewriter() {}

    public static void main(String[] arguments) throws IOException {
        String cluster = "embedded-" + UUID.randomUUID();
        ProcessLocks.clusterStarted(cluster);
        for (int round = 0; round < Integer.parseInt(arguments[1]); round++) {
            JobIdentity job = new JobIdentity(cluster, cluster, "job-" + round);
            OutputArea area = Storages.byPath().output(arguments[0], job);
            area.prepare(true);
            List<PartSummary> parts = new ArrayList<>();
            for (int i = 2; i < arguments.length; i++) {
                byte[] bytes = Files.readAllBytes(Path.of(arguments[i]));
                try (PartWriter part = area.createPart("part-r-0000" + parts.size() + ".parquet", 1)) {
                    part.write(bytes, 0, bytes.length);
                    parts.add(part.commit(1));
                }
            }
            area.publish(new Manifest(job, "rewrite", parts));
            System.out.println("published");
        }
    }
}
