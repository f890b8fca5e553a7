package dev.jangada.integration.support;

import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ChangeGrantRequest;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GrantFact;
import java.time.Duration;

/** Changes the grants of a cluster as its operator, without starting a command. */
public record Grants(String masters) {
    /** Gives a right. The location is empty for trust and for all rights. */
    public Grants give(String user, GrantFact.Right right, Object location) {
        return change(user, right, location, false);
    }

    public Grants take(String user, GrantFact.Right right, Object location) {
        return change(user, right, location, true);
    }

    /** Lets all users read and write a directory, and run code without a sandbox. */
    public void share(Object directory) {
        give("everyone", GrantFact.Right.READ, directory)
                .give("everyone", GrantFact.Right.WRITE, directory)
                .give("everyone", GrantFact.Right.TRUST, "");
    }

    private Grants change(String user, GrantFact.Right right, Object location, boolean removes) {
        try (MasterClient operator = new MasterClient(MasterAddresses.parse(masters), Duration.ofMinutes(1))) {
            operator.ask(
                    ClientGrpc.getChangeGrantMethod(),
                    ChangeGrantRequest.newBuilder()
                            .setGrant(GrantFact.newBuilder()
                                    .setUser(user)
                                    .setRight(right)
                                    .setLocation(location.toString()))
                            .setRemove(removes)
                            .build());
        }
        return this;
    }
}
