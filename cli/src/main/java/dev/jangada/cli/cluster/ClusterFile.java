package dev.jangada.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads and writes {@code cluster.json}, which stores the layout of a local cluster. */
final class ClusterFile {
    private static final String NAME = "cluster.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    private ClusterFile() {}

    /** Returns the layout stored in {@code directory}, or empty if there is none. */
    static Optional<ClusterLayout> read(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            JsonNode root = JSON.readTree(Files.readAllBytes(file));
            List<MasterNode> masters = new ArrayList<>();
            for (JsonNode master : root.required("masters")) {
                masters.add(new MasterNode(
                        text(master, "id"), text(master, "raft"), text(master, "api"), text(master, "http")));
            }
            List<String> workers = new ArrayList<>();
            root.required("workers").forEach(worker -> workers.add(worker.asText()));
            return Optional.of(new ClusterLayout(
                    text(root, "clusterId"),
                    masters,
                    workers,
                    root.required("slots").asInt(),
                    text(root, "executor"),
                    root.required("founded").asBoolean(),
                    root.path("home").asText()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new LocalClusterException(
                    file + " cannot be read (" + e.getMessage() + "): fix the file, or choose another --dir", e);
        }
    }

    private static String text(JsonNode node, String name) {
        return node.required(name).asText();
    }

    /** Replaces the stored layout atomically. */
    static void write(Path directory, ClusterLayout layout) {
        ObjectNode root = JSON.createObjectNode();
        root.put("clusterId", layout.clusterId());
        ArrayNode masters = root.putArray("masters");
        for (MasterNode master : layout.masters()) {
            masters.addObject()
                    .put("id", master.id())
                    .put("raft", master.raft())
                    .put("api", master.api())
                    .put("http", master.http());
        }
        ArrayNode workers = root.putArray("workers");
        layout.workers().forEach(workers::add);
        root.put("slots", layout.slots());
        root.put("executor", layout.executor());
        root.put("founded", layout.bootstrapped());
        root.put("home", layout.warehouse());
        Path temporary = directory.resolve(NAME + ".new");
        try {
            Files.write(temporary, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(root));
            Files.move(temporary, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new LocalClusterException("cannot write " + directory.resolve(NAME) + ": " + e.getMessage(), e);
        }
    }
}
