package dev.jangada.cli.render;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.data.Version;
import dev.jangada.data.VersionLog;
import java.io.PrintStream;
import java.util.SortedMap;

/** Prints the metadata of named data sets as text or JSON. It does not read their objects. */
public final class DataReport {
    private final PrintStream out;
    private final boolean asJson;

    public DataReport(PrintStream out, boolean asJson) {
        this.out = out;
        this.asJson = asJson;
    }

    public static String summary(Version version) {
        return "version " + version.number() + ", " + atMost(version) + Format.count(version.records(), "object")
                + " in " + Format.count(version.runs().size(), "run") + ", " + Format.bytes(version.bytes());
    }

    /** The object count is an upper bound if there are several runs, because a key can occur in more than one. */
    private static String atMost(Version version) {
        return version.runs().size() > 1 ? "at most " : "";
    }

    public void list(SortedMap<String, Version> all) {
        if (asJson) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            all.forEach((name, version) -> array.add(json(name, version)));
            out.println(array.toPrettyString());
            return;
        }
        Table table = new Table("NAME", "OBJECTS#", "SIZE#", "WRITTEN", "KEYS", "VALUES");
        all.forEach((name, version) -> table.row(
                name,
                atMost(version) + version.records(),
                Format.bytes(version.bytes()),
                Format.dateTime(version.time()),
                version.schemas().keys(),
                version.schemas().values()));
        table.print(out);
    }

    public void describe(VersionLog log, Version version) {
        if (asJson) {
            out.println(
                    json(log.name(), version).put("directory", log.directory()).toPrettyString());
            return;
        }
        out.println(log.name() + ": " + summary(version));
        out.println("  keys     " + version.schemas().keys());
        out.println("  values   " + version.schemas().values());
        out.println("  written  " + Format.dateTime(version.time()));
        if (!version.owner().isEmpty()) {
            out.println("  owner    " + version.owner());
        }
        out.println("  location " + log.directory());
        out.println();
        Table table = new Table("RUN (OLDEST FIRST)", "PARTS#", "OBJECTS#", "SIZE#");
        version.runs()
                .forEach(run -> table.row(run.tag(), run.parts().size(), run.records(), Format.bytes(run.bytes())));
        table.print(out);
    }

    private static ObjectNode json(String name, Version version) {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("version", version.number())
                .put("written", version.time().toString())
                .put("keys", version.schemas().keys().toString())
                .put("values", version.schemas().values().toString())
                .put("bytes", version.bytes());
        if (!version.owner().isEmpty()) {
            node.put("owner", version.owner());
        }
        ArrayNode runs = node.putArray("runs");
        version.runs()
                .forEach(run -> runs.addObject()
                        .put("writer", run.tag())
                        .put("parts", run.parts().size())
                        .put("objects", run.records())
                        .put("bytes", run.bytes()));
        return node;
    }
}
