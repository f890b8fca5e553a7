package dev.jangada.master.ratis.config;

import dev.jangada.common.Checksums;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.security.Security;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of this master's Raft replica.
 *
 * @param clusterId the cluster's id, or null to read it from the directory, which must then be initialized
 * @param self this master, with the addresses at which others reach it
 * @param founders the initial members of a new group, including this master; required only for
 *     {@link StartMode#BOOTSTRAP}
 * @param directory the data directory, which is created if necessary
 * @param mode the action to take if the directory is empty
 * @param bindHost the address that the Raft port listens on, or null for the host of {@code self.raftAddress()}
 * @param tuning timeouts and sizes
 * @param fatal ends the master after an unrecoverable error
 * @param knownFormat the newest log format that this master declares support for
 */
public record RatisConfiguration(
        @Nullable String clusterId,
        MasterAddress self,
        List<MasterAddress> founders,
        Path directory,
        StartMode mode,
        @Nullable String bindHost,
        RaftTuning tuning,
        FatalErrorHandler fatal,
        int knownFormat,
        Security security,
        RefusalCounter refusals) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    /**
     * Validates the configuration.
     *
     * @throws IllegalArgumentException if it is inconsistent; the message is meant for the user
     */
    public RatisConfiguration {
        founders = List.copyOf(founders);
        if (clusterId != null) {
            check("cluster id", clusterId);
        }
        check("master id", self.id());
        HostPort.parseListening(self.raftAddress());
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (MasterAddress founder : founders) {
            check("master id", founder.id());
            HostPort.parseListening(founder.raftAddress());
            if (!ids.add(founder.id()) || (!addresses.add(founder.raftAddress()) && mode == StartMode.BOOTSTRAP)) {
                throw new IllegalArgumentException(
                        "each master of a group needs its own id and raft address; given twice: " + founder);
            }
        }
        if (mode == StartMode.BOOTSTRAP && !founders.contains(self)) {
            throw new IllegalArgumentException("master " + self.id()
                    + " must be in the list of masters of the new group, with the same addresses");
        }
    }

    /**
     * Derives a cluster id from a name and the initial members. All founders compute the same id independently, and
     * masters with different member lists never form a group.
     *
     * <p>The id names the Raft group. If it did not depend on the members, one mistake could give a cluster two
     * leaders:
     *
     * <ol>
     *   <li>m1 is started with the founders m1, m2 and m3, and is elected with the vote of m2.
     *   <li>m3 is started with the founders m3, m4 and m5, and is elected with the vote of m4.
     *   <li>Both commit entries for the same cluster, and workers cannot tell them apart.
     * </ol>
     *
     * <p>Two clusters with the same name, members and addresses get the same id. {@code jangada cluster start}
     * therefore adds a random part to the name.
     */
    public static String clusterId(String name, List<MasterAddress> founders) {
        check("cluster name", name);
        TreeSet<String> members = new TreeSet<>();
        for (MasterAddress founder : founders) {
            members.add(founder.id() + "=" + founder.raftAddress());
        }
        byte[] digest = Checksums.sha256().digest((name + members).getBytes(StandardCharsets.UTF_8));
        return name + "-" + HexFormat.of().formatHex(digest, 0, 4);
    }

    /** Returns the API addresses of the other listed masters. */
    public List<String> contacts() {
        return founders.stream()
                .map(MasterAddress::apiAddress)
                .filter(address -> !address.isEmpty() && !address.equals(self.apiAddress()))
                .toList();
    }

    private static void check(String what, String id) {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("'" + id + "' is not a " + what
                    + ": use 1 to 100 letters, digits, dots, hyphens and underscores, beginning with a"
                    + " letter or digit");
        }
    }
}
