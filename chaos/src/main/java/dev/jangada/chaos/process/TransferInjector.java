package dev.jangada.chaos.process;

import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.client.JangadaException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Transfers the leadership to a follower, with the call that operators use. */
final class TransferInjector implements FaultInjector {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String addresses;

    TransferInjector(String addresses) {
        this.addresses = addresses;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) {
        List<String> followers = roles.followers();
        if (roles.leader().isEmpty() || followers.isEmpty()) {
            return Optional.empty();
        }
        String to = followers.get(fault.random().nextInt(followers.size()));
        String what = "leadership transfer from " + roles.leader().get() + " to " + to;
        try (MasterClient client = new MasterClient(MasterAddresses.parse(addresses), TIMEOUT)) {
            String leader = client.transferLeadership(to);
            return Optional.of(new ActiveFault(what + "; " + leader + " is the leader", Impact.NONE, () -> {}));
        } catch (JangadaException e) {
            return Optional.of(new ActiveFault(what + " failed: " + e.getMessage(), Impact.NONE, () -> {}));
        }
    }
}
