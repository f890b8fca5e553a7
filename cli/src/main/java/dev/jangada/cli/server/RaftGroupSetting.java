package dev.jangada.cli.server;

import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the {@code --group} setting, {@code m1=RAFT/API/HTTP,m2=...}. Each address is {@code host:port}. A master
 * without an HTTP address serves no console.
 */
public final class RaftGroupSetting {
    static final String FORM = "ID=RAFT/API[/HTTP],...";

    private RaftGroupSetting() {}

    public static List<MasterNode> parse(String text) {
        List<MasterNode> masters = new ArrayList<>();
        for (String entry : text.split(",", -1)) {
            String[] named = entry.strip().split("=", -1);
            String[] addresses = named[named.length - 1].split("/", -1);
            if (named.length != 2 || named[0].isEmpty() || addresses.length < 2 || addresses.length > 3) {
                throw new IllegalArgumentException("'" + entry.strip() + "' is not a master: write " + FORM
                        + ", such as m1=10.0.0.1:7201/10.0.0.1:7101/10.0.0.1:7301");
            }
            masters.add(new MasterNode(
                    named[0],
                    HostPort.parse(addresses[0]).toString(),
                    HostPort.parse(addresses[1]).toString(),
                    addresses.length == 3 ? HostPort.parse(addresses[2]).toString() : ""));
        }
        return masters;
    }
}
