package dev.jangada.chaos.inject;

import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.fault.Variant.Injector;
import java.io.IOException;
import java.util.Optional;
import java.util.Random;

/** The role of the node that a fault hits. */
enum Victim {
    /** The leader, or any master during an election. */
    LEADER,
    /** A master other than the leader. */
    FOLLOWER,
    /** The leader half of the time, and otherwise a follower. */
    MASTER,
    /** Any worker. */
    WORKER;

    /** A fault of one node. */
    @FunctionalInterface
    interface NodeFault {
        Optional<Injection> begin(String node, Random random) throws IOException;
    }

    /** Returns an injector that applies the fault to a node with this role, if there is one. */
    Injector gets(NodeFault fault) {
        return (random, roles) -> {
            Optional<String> node = pick(random, roles);
            return node.isPresent() ? fault.begin(node.get(), random) : Optional.empty();
        };
    }

    private Optional<String> pick(Random random, Roles roles) {
        return switch (this) {
            case LEADER -> Optional.of(roles.leaderOrMaster(random));
            case FOLLOWER -> roles.follower(random);
            case MASTER -> Optional.of(roles.master(random));
            case WORKER -> roles.worker(random);
        };
    }
}
