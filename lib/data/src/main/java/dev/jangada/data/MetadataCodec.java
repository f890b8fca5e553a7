package dev.jangada.data;

import dev.jangada.api.internal.SchemaCodec;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.PartSummary;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/** Converts versions and write intents to and from their JSON files. */
final class MetadataCodec {
    private MetadataCodec() {}

    static byte[] encode(Version version) {
        return file(version.time(), version.operation(), version.schemas())
                .with("number", version.number())
                .with("writer", version.writer())
                .with("parent", version.parent())
                .with("changed", version.changed())
                .withOptional("owner", version.owner())
                .with("runs", version.runs().stream().map(MetadataCodec::ofRun).toList())
                .encode();
    }

    static byte[] encode(WriteIntent intent) {
        return file(intent.time(), intent.operation(), intent.schemas())
                .with("cluster", intent.job().cluster())
                .with("incarnation", intent.job().incarnation())
                .with("job", intent.job().job())
                .with("base", intent.base())
                .with("exclusive", intent.isExclusive())
                .encode();
    }

    private static JsonObject file(Instant time, Version.Operation operation, Schemas schemas) {
        return JsonObject.file()
                .with("time", time)
                .with("operation", operation)
                .with("keys", schemas.keys())
                .with("values", schemas.values());
    }

    private static JsonObject ofRun(Run run) {
        return new JsonObject()
                .with("tag", run.tag())
                .with("parts", run.parts().stream().map(MetadataCodec::ofPart).toList());
    }

    private static JsonObject ofPart(PartSummary part) {
        return new JsonObject()
                .with("name", part.name())
                .with("records", part.records())
                .with("bytes", part.bytes())
                .with("crc32c", HexFormat.of().toHexDigits(part.crc32c()));
    }

    static Version version(JsonObject json) {
        List<Run> runs = json.list("runs", run -> new Run(run.text("tag"), run.list("parts", MetadataCodec::part)));
        return new Version(
                json.number("number"),
                Instant.parse(json.text("time")),
                Version.Operation.valueOf(json.text("operation")),
                json.text("writer"),
                json.text("parent"),
                json.number("changed"),
                new Version.Content(schemas(json), runs, json.optionalText("owner")));
    }

    static WriteIntent intent(JsonObject json) {
        return new WriteIntent(
                new JobIdentity(json.text("cluster"), json.text("incarnation"), json.text("job")),
                Instant.parse(json.text("time")),
                Version.Operation.valueOf(json.text("operation")),
                json.number("base"),
                Boolean.parseBoolean(json.text("exclusive")),
                schemas(json));
    }

    private static Schemas schemas(JsonObject json) {
        return new Schemas(SchemaCodec.parse(json.text("keys")), SchemaCodec.parse(json.text("values")));
    }

    private static PartSummary part(JsonObject json) {
        return new PartSummary(
                json.text("name"),
                0,
                json.number("records"),
                json.number("bytes"),
                HexFormat.fromHexDigits(json.text("crc32c")));
    }
}
