package dev.jangada.chaos.check;

import dev.jangada.chaos.fault.Impact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Check I: no worker is lost, and no finished task runs again, unless a fault touched that worker. A pause of up to
 * 10 s explains no repeated task. Each loss is charged to the latest fault that explains it. Used by one thread.
 *
 * <p>Times are measured on the observer's monotonic clock, from any origin. The cluster's own times are not used,
 * because some faults set its clocks.
 */
public final class CostLedger {
    /**
     * How long a fault still explains a loss after it is healed. TCP may wait as long as the cut lasted before it
     * retransmits, and a lease expires 5 s later.
     */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(15);

    /** How long an overload of the machine still explains a fence after it has ended. */
    static final Duration OVERLOAD_EFFECT = Duration.ofSeconds(5);

    /** Jobs wait at least this long for a worker that is paused. */
    static final Duration FREE_ABSENCE = Duration.ofSeconds(10);

    private static final int MAX_FAULTS = 20_000;
    private static final int MAX_LOSSES_PER_FAULT = 10_000;

    private final CheckResults findings;
    private final MachineLoad load;
    private final List<Account> accounts = new ArrayList<>();
    private final List<Loss> fencesInOverload = new ArrayList<>();

    private static final class Account {
        private final String fault;
        private final Set<String> touched;
        private final Impact.Damage damage;
        private boolean wasShort;
        private final List<Loss> losses = new ArrayList<>();
        private Optional<Duration> healed = Optional.empty();

        Account(String fault, Set<String> touched, Impact.Damage damage) {
            this.fault = fault;
            this.touched = Set.copyOf(touched);
            this.damage = damage;
        }

        boolean isOverAt(Duration time) {
            return healed.filter(end -> end.plus(GRACE_PERIOD).compareTo(time) < 0)
                    .isPresent();
        }

        boolean explains(Loss loss) {
            boolean isOfFinishedWork = loss.kind() == Loss.Kind.TASKS || loss.kind() == Loss.Kind.ROLLBACK;
            boolean isAllowed = switch (damage) {
                case ANY -> true;
                case NO_ROLLBACK -> loss.kind() != Loss.Kind.ROLLBACK;
                case GIVEN_UP -> !isOfFinishedWork || loss.isGivenUp();
                case ONLY_IF_LONG -> !isOfFinishedWork || (!wasShort && loss.isGivenUp());
            };
            if (!isAllowed) {
                return false;
            }
            return loss.workers().isEmpty() ? !touched.isEmpty() : !Collections.disjoint(touched, loss.workers());
        }
    }

    /** Creates a ledger without faults. The load must be measured on the ledger's clock. */
    public CostLedger(CheckResults findings, MachineLoad load) {
        this.findings = findings;
        this.load = load;
    }

    /**
     * Records that a fault has begun, and which losses of finished work it explains. Faults do not overlap.
     *
     * @param touched the workers that it touches
     */
    public void began(String fault, Set<String> touched, Impact.Damage damage) {
        if (accounts.size() == MAX_FAULTS) {
            accounts.remove(0);
        }
        accounts.add(new Account(fault, touched, damage));
        findings.performed(Check.COST_IS_EXPLAINED);
    }

    /** Records that the latest fault was healed. */
    public void healed(Duration time) {
        accounts.get(accounts.size() - 1).healed = Optional.of(time);
    }

    /** Records how long the latest fault lasted, until all nodes were back. */
    public void lasted(Duration time) {
        accounts.get(accounts.size() - 1).wasShort = time.compareTo(FREE_ABSENCE) <= 0;
    }

    /**
     * Charges a loss to the fault that explains it, or reports a violation. An overload of the machine can explain a
     * fence, but never the loss of finished work.
     *
     * @param notBefore the earliest time of its cause. For a fence, that is when it was last known not to have
     *     happened. For finished work, it is when the job was last known not to exist, since damage may be found long
     *     after a fault
     */
    public void charge(Loss loss, Duration notBefore) {
        for (int i = accounts.size() - 1; i >= 0 && !accounts.get(i).isOverAt(notBefore); i--) {
            if (accounts.get(i).explains(loss)) {
                add(accounts.get(i), loss);
                return;
            }
        }
        // A worker that the machine starves is as silent as a dead one. Its fence follows a few seconds later.
        boolean wasOverloaded =
                !load.overloadedSince(notBefore.minus(OVERLOAD_EFFECT)).isZero();
        Optional<Account> latest =
                accounts.isEmpty() ? Optional.empty() : Optional.of(accounts.get(accounts.size() - 1));
        if (loss.kind() == Loss.Kind.ATTEMPT) {
            // A fault of the masters touches no worker, but it can interrupt attempts.
            latest.filter(account -> !wasOverloaded && !account.isOverAt(notBefore))
                    .ifPresent(account -> add(account, loss));
        } else if (loss.kind() == Loss.Kind.FENCE && wasOverloaded) {
            if (fencesInOverload.size() < MAX_LOSSES_PER_FAULT) {
                fencesInOverload.add(loss);
            }
        } else {
            String when = latest.map(account -> "noticed after fault " + account.fault)
                    .orElse("before the first fault");
            findings.violated(
                    Check.COST_IS_EXPLAINED,
                    "no fault explains this loss: " + loss.text() + " (" + when
                            + (wasOverloaded ? "; the machine was overloaded)" : ")"));
        }
    }

    /** Reports a loss that no fault explains, unless an overload since {@code notBefore} may have delayed uploads. */
    public void avoidable(String loss, Duration notBefore) {
        if (load.overloadedSince(notBefore).isZero()) {
            findings.violated(Check.COST_IS_EXPLAINED, "no fault explains this loss: " + loss);
        }
    }

    /** Returns the first 10,000 fences that no fault explains, and that followed an overload of the machine. */
    public List<Loss> fencesInOverload() {
        return List.copyOf(fencesInOverload);
    }

    private static void add(Account account, Loss loss) {
        if (account.losses.size() < MAX_LOSSES_PER_FAULT) {
            account.losses.add(loss);
        }
    }

    /** Returns the cost of each of the last 20,000 faults, oldest first. */
    public List<FaultCost> costs() {
        return accounts.stream()
                .map(account -> new FaultCost(account.fault, account.touched, account.losses))
                .toList();
    }
}
