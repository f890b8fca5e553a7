package dev.jangada.master.ratis.storage;

import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.master.replication.MemberIds;
import dev.jangada.storage.fs.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The content of the file {@code identity}, which names the owner of a data directory. The file consists of readable
 * {@code key: value} lines.
 *
 * @param clusterId the cluster's id
 * @param masterId the master's id
 * @param memberId its id in the Raft group; see {@link MemberIds}
 * @param formed false until the log has been created for the first time
 * @param removed whether the master was removed from its cluster
 * @param disk a random id chosen when the directory was created
 * @param boot how many times a master has started in this directory
 * @param generation the cluster's generation, which each quorum recovery increments
 * @param created when the directory was created
 * @param founders the initial members of the group; empty for a master that joined later
 */
public record MasterIdentity(
        String clusterId,
        String masterId,
        String memberId,
        boolean formed,
        boolean removed,
        String disk,
        long boot,
        long generation,
        Instant created,
        List<MasterAddress> founders) {
    static final String FILE = "identity";

    /** Format 1 belongs to development versions from before the first release, whose logs had other meanings. */
    private static final int FORMAT = 2;

    public MasterIdentity {
        founders = List.copyOf(founders);
    }

    MasterIdentity whenFormed() {
        return new MasterIdentity(
                clusterId, masterId, memberId, true, removed, disk, boot, generation, created, founders);
    }

    MasterIdentity whenRemoved() {
        return new MasterIdentity(
                clusterId, masterId, memberId, formed, true, disk, boot, generation, created, founders);
    }

    /** Returns this identity with the boot count incremented. */
    MasterIdentity atNextBoot() {
        return new MasterIdentity(
                clusterId, masterId, memberId, formed, removed, disk, boot + 1, generation, created, founders);
    }

    /** Returns this identity for a recovered generation, which has no founders. */
    MasterIdentity inGeneration(long next) {
        return new MasterIdentity(clusterId, masterId, memberId, true, removed, disk, boot, next, created, List.of());
    }

    /** Returns a new random disk id. */
    static String newDisk() {
        return UUID.randomUUID().toString();
    }

    void write(Path directory) throws IOException {
        StringBuilder text = new StringBuilder("format: " + FORMAT + "\ncluster: " + clusterId + "\nmaster: " + masterId
                + (memberId.equals(masterId) ? "" : "\nmember: " + memberId)
                + "\nformed: " + formed + (removed ? "\nremoved: true" : "")
                + "\ndisk: " + disk + "\nboot: " + boot + "\ngeneration: " + generation + "\ncreated: " + created
                + "\n");
        for (MasterAddress founder : founders) {
            text.append("founder: ")
                    .append(String.join(
                            " ",
                            founder.id(),
                            founder.raftAddress(),
                            orDash(founder.apiAddress()),
                            orDash(founder.httpAddress())))
                    .append('\n');
        }
        DurableFiles.replace(directory.resolve(FILE), text.toString().getBytes(StandardCharsets.UTF_8));
    }

    static MasterIdentity read(Path directory) throws IOException, MasterStartException {
        Path file = directory.resolve(FILE);
        Map<String, String> values = new HashMap<>();
        List<MasterAddress> founders = new ArrayList<>();
        for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
            String[] keyAndValue = line.split(": ", 2);
            if (keyAndValue.length != 2) {
                throw damaged(file, "it has the line '" + line + "'");
            }
            if (keyAndValue[0].equals("founder")) {
                founders.add(founder(file, keyAndValue[1]));
            } else {
                values.put(keyAndValue[0], keyAndValue[1]);
            }
        }
        if (value(file, values, "format").equals("1")) {
            throw new MasterStartException(
                    Reason.OLDER_FORMAT,
                    file + " was written by a development version, whose log this version cannot read: "
                            + MasterStartException.NEW_CLUSTER);
        }
        if (!value(file, values, "format").equals(Integer.toString(FORMAT))) {
            throw new MasterStartException(
                    Reason.NEWER_FORMAT,
                    file + " has format " + values.get("format") + ", but this version supports only format " + FORMAT
                            + ": start a newer version on this directory");
        }
        try {
            return new MasterIdentity(
                    value(file, values, "cluster"),
                    value(file, values, "master"),
                    values.getOrDefault("member", value(file, values, "master")),
                    Boolean.parseBoolean(value(file, values, "formed")),
                    Boolean.parseBoolean(values.getOrDefault("removed", "false")),
                    value(file, values, "disk"),
                    Long.parseLong(value(file, values, "boot")),
                    Long.parseLong(value(file, values, "generation")),
                    Instant.parse(value(file, values, "created")),
                    founders);
        } catch (NumberFormatException e) {
            throw damaged(file, "it has a malformed number");
        } catch (DateTimeParseException e) {
            throw damaged(file, "its date is '" + values.get("created") + "'");
        }
    }

    private static String value(Path file, Map<String, String> values, String key) throws MasterStartException {
        String value = values.get(key);
        if (value == null) {
            throw damaged(file, "it has no line '" + key + ": ...'");
        }
        return value;
    }

    private static MasterAddress founder(Path file, String text) throws MasterStartException {
        String[] fields = text.split(" ");
        if (fields.length != 4) {
            throw damaged(file, "it has the founder '" + text + "'");
        }
        return new MasterAddress(fields[0], fields[1], dashToEmpty(fields[2]), dashToEmpty(fields[3]));
    }

    private static MasterStartException damaged(Path file, String how) {
        return new MasterStartException(
                Reason.STORAGE_DAMAGED,
                file + " is damaged (" + how + "): restore it, or " + MasterStartException.REPLACE);
    }

    private static String orDash(String value) {
        return value.isEmpty() ? "-" : value;
    }

    private static String dashToEmpty(String value) {
        return value.equals("-") ? "" : value;
    }
}
