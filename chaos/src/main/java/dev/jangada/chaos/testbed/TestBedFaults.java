package dev.jangada.chaos.testbed;

import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Injects faults into a {@link TestBedCluster} and reports their impact. Only one fault may be in effect at a time. */
final class TestBedFaults {
    private final TestBedCluster cluster;
    private final TestBed bed;

    TestBedFaults(TestBedCluster cluster) {
        this.cluster = cluster;
        this.bed = cluster.bed();
    }

    Injection kill(String node) throws IOException {
        cluster.host(node).kill();
        return new ActiveFault("SIGKILL of all processes on " + node, Impact.on(node), () -> cluster.launch(node));
    }

    Injection stop(String node) throws IOException {
        cluster.host(node).stop();
        return new ActiveFault("SIGSTOP of all processes on " + node, Impact.on(node), cluster.host(node)::resume);
    }

    Injection unplug(String node) throws IOException {
        bed.unplug(node);
        return new ActiveFault(node + " is unplugged", Impact.on(node), bed::heal);
    }

    /** Cuts the links between a node and others, which are either all masters or all workers. */
    Injection cut(String node, List<String> others) throws IOException {
        bed.cut(node, others);
        return new ActiveFault(node + " is cut from " + String.join(", ", others), ofCut(node, others), bed::heal);
    }

    /** Drops the packets that a node sends to the others. */
    Injection dropOutgoing(String node, List<String> others) throws IOException {
        for (String other : others) {
            bed.cutOneWay(node, other);
        }
        return new ActiveFault(
                "packets are dropped from " + node + " to " + String.join(", ", others),
                ofCut(node, others),
                bed::heal);
    }

    /** Drops the packets that the others send to a node. */
    Injection dropIncoming(String node, List<String> others) throws IOException {
        for (String other : others) {
            bed.cutOneWay(other, node);
        }
        return new ActiveFault(
                "packets are dropped from " + String.join(", ", others) + " to " + node,
                ofCut(node, others),
                bed::heal);
    }

    /** A worker that is cut off from a master may be unusable while that master is the leader. */
    private Impact ofCut(String node, List<String> others) {
        boolean cutsWorkersFromMaster =
                cluster.masters().contains(node) && cluster.workers().containsAll(others);
        return cutsWorkersFromMaster
                ? Impact.on(Stream.concat(Stream.of(node), others.stream()).toList())
                : Impact.on(node).alsoTouching(others);
    }

    Injection slowLink(String node, int kilobitsPerSecond) throws IOException {
        bed.slowLink(node, kilobitsPerSecond);
        return new ActiveFault(
                "the link of " + node + " is limited to " + kilobitsPerSecond + " kbit/s",
                Impact.slowing(List.of(node)),
                bed::heal);
    }

    /** A master ends when it cannot write, so healing starts the node again if necessary. */
    Injection fillDisk(String node) throws IOException {
        cluster.host(node).fillDisk();
        return new ActiveFault("the disk of " + node + " is full", Impact.on(node), () -> {
            cluster.host(node).freeDisk();
            cluster.launch(node);
        });
    }
}
