package dev.jangada.data;

import dev.jangada.api.type.Schema;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.JsonFile;
import java.time.Instant;
import java.util.List;

/**
 * Encodes and decodes the file of a version. A version is written in format 2 only if it has {@link EarlierRun}s, so a
 * release that cannot convert them refuses it, and reads every other version.
 */
final class VersionFile {
    static final String REMEDY = "restore the file, or delete the whole directory of this data set and save it again";

    private static final JsonFile<Format1> FORMAT_1 = file(Format1.class);
    private static final JsonFile<Version> ANY = file(Version.class)
            .withFormat(2)
            .alsoReading(FORMAT_1, Format1::migrate)
            .alsoReading(file(Earlier.class), Earlier::migrate);

    private record Format1(
            long number,
            Instant time,
            Version.Operation operation,
            String writer,
            String parent,
            long changed,
            String lastJob,
            Version.Content content) {
        Version migrate() {
            return new Version(number, time, operation, writer, parent, changed, lastJob, content, List.of());
        }
    }

    /** The earlier layout, which also has the number 1. */
    private record Earlier(
            long number,
            Instant time,
            Version.Operation operation,
            String writer,
            String parent,
            long changed,
            Version.Content content) {
        Version migrate() {
            Schemas schemas = content.schemas();
            String lastJob = content.runs().stream().map(Run::tag).reduce("", JobIdentity::laterJobTag);
            List<EarlierRun> runs = isScalar(schemas.keys()) && isScalar(schemas.values())
                    ? List.of()
                    : content.runs().stream()
                            .map(run -> new EarlierRun(run.tag(), schemas))
                            .toList();
            return new Version(number, time, operation, writer, parent, changed, lastJob, content, runs);
        }

        private static boolean isScalar(SchemaCodec codec) {
            return codec.schema() instanceof Schema.Primitive || codec.schema() instanceof Schema.Enumeration;
        }
    }

    private VersionFile() {}

    private static <T extends Record> JsonFile<T> file(Class<T> layout) {
        return new JsonFile<>(layout, JsonFile.Style.CHECKSUMMED, REMEDY);
    }

    static byte[] encode(Version version) {
        return version.earlierRuns().isEmpty()
                ? FORMAT_1.encode(new Format1(
                        version.number(),
                        version.time(),
                        version.operation(),
                        version.writer(),
                        version.parent(),
                        version.changed(),
                        version.lastJob(),
                        version.content()))
                : ANY.encode(version);
    }

    static Version decode(byte[] bytes, String file) throws StorageException {
        return ANY.decode(bytes, file);
    }
}
